/** The JDBC sink, which commits an event's claim and its changes in one transaction. */
package io.effectivelyonce.jdbc;
