/** Options that all sinks have. */
package io.effectivelyonce.sink.config;
