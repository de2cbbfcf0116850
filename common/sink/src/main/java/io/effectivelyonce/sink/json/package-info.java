/** Lossless JSON: a converter that reads it, and a writer for Connect data. */
package io.effectivelyonce.sink.json;
