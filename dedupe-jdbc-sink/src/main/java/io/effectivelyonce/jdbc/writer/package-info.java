/**
 * Takes a record from the task's thread to the COMMIT in the database. Start reading here.
 *
 * <ol>
 *   <li>On the task's thread, {@link JdbcRecordConverter} converts a record, and {@link JdbcSinkWriter} chooses its
 *       writer by the key.
 *   <li>{@link BatchQueue} collects the records for that writer while the previous batch is written.
 *   <li>{@link BatchWriter} writes a batch until every record has a result.
 *   <li>{@link TransactionWriter} claims the events, runs their statements and commits.
 *   <li>{@link CommitLoopWriter} takes over for events that may not share a transaction: a loop on the server commits
 *       each event.
 *   <li>{@link FailurePolicy} decides what follows a failure: the batch is split or retried, or a record is rejected.
 * </ol>
 */
package io.effectivelyonce.jdbc.writer;
