/** Tests how outbox-source and Debezium read an outbox on a real worker. */
package io.effectivelyonce.endtoend.outbox;
