/** Tests copies of tables, from Debezium to other tables and to indices. */
package io.effectivelyonce.endtoend.copy;
