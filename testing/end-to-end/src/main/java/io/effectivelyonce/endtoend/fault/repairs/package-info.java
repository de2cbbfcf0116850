/** Repairs that an operator makes with the CLI while events arrive. */
package io.effectivelyonce.endtoend.fault.repairs;
