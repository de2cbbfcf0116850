/** Tests Debezium's connectors after a failover of the source database, and after the loss of a slot. */
package io.effectivelyonce.endtoend.failover;
