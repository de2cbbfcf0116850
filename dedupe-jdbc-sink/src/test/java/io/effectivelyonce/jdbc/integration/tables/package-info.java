/** Tests table mode with different kinds of tables, and with tables that are created or altered. */
package io.effectivelyonce.jdbc.integration.tables;
