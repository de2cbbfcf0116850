/** The load from the shop: orders and products, repeated events, and invalid records. */
package io.effectivelyonce.endtoend.workload;
