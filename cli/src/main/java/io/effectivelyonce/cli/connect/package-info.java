/** Connect's REST API, and a worker's properties and plugins. */
package io.effectivelyonce.cli.connect;
