/** A plugin that writes down how a worker calls a source task. */
package io.effectivelyonce.compatibility.probe;
