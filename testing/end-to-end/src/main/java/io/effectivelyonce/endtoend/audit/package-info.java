/**
 * The audit. It compares the tables, the index, the claims and the dead letter queues with the shop's database.
 *
 * <p>To review the audit, start with {@link io.effectivelyonce.endtoend.audit.AuditQuery}, which queries the shop for
 * the expected rows and the business database for the actual ones.
 * {@link io.effectivelyonce.endtoend.audit.FactComparison} compares them, and
 * {@link io.effectivelyonce.endtoend.audit.ProductIndexAudit} does the same for documents with versions. The audit
 * doesn't know which faults struck, and reads the expected rows only from the database, not from the program that
 * placed the orders.
 */
package io.effectivelyonce.endtoend.audit;
