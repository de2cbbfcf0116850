/** Counts the memory of records, and divides a part of the worker's heap among the tasks of a plugin. */
package io.effectivelyonce.core.memory;
