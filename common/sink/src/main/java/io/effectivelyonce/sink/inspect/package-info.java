/** What a sink tells the command-line tool, with the code of its task. A worker loads nothing of this package. */
package io.effectivelyonce.sink.inspect;
