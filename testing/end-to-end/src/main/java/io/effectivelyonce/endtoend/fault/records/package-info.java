/** Faults in the topics: duplicates, late events and invalid records. */
package io.effectivelyonce.endtoend.fault.records;
