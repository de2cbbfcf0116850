/** Tests copies of tables whose changes come from Debezium. */
package io.effectivelyonce.jdbc.integration.copy;
