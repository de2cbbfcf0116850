/** The faults, one class for each kind. {@link io.effectivelyonce.endtoend.fault.FaultCatalog} lists them all. */
package io.effectivelyonce.endtoend.fault;
