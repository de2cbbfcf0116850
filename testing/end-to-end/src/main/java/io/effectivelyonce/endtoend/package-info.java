/** The commands {@code bin/demo} and {@code bin/stack}, and the scenario of the demo. */
package io.effectivelyonce.endtoend;
