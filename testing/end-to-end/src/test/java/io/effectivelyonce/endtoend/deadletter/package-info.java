/** Tests how invalid records reach the dead letter queue, and how they are redriven. */
package io.effectivelyonce.endtoend.deadletter;
