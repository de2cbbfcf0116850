/** The interface of faults, and the run in which they happen. The subpackages have one class for each kind of fault. */
package io.effectivelyonce.endtoend.fault;
