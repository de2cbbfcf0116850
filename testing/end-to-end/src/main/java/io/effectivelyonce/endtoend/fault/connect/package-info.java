/** Faults of the workers and their connectors: crashes, restarts, changed configurations and reset offsets. */
package io.effectivelyonce.endtoend.fault.connect;
