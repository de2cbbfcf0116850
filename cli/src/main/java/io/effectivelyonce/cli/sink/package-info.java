/**
 * Finds a sink connector and its servers, decodes records as its worker does, and passes them to the sink's own code.
 */
package io.effectivelyonce.cli.sink;
