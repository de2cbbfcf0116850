/**
 * The interfaces by which the CLI uses a sink's own code to preview, look up and write records. A worker loads none of
 * them.
 */
package io.effectivelyonce.sink.inspect;
