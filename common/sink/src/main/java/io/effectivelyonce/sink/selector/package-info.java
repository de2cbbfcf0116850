/** Selectors: how a configuration refers to a part of a record. One syntax for all sinks, for structs and maps. */
package io.effectivelyonce.sink.selector;
