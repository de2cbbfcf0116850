/** One connector's view of records: decoded as a worker does, and judged or written by the sink's own code. */
package io.effectivelyonce.cli.sink;
