/** Tests rebalances of consumers and of workers. */
package io.effectivelyonce.endtoend.rebalance;
