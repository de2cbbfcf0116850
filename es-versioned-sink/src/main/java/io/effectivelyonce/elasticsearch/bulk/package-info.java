/**
 * Sends operations to the server and processes their results. Start reading here.
 *
 * <ol>
 *   <li>On the task's thread, {@link ElasticsearchSinkWriter} puts the operation into the queue.
 *   <li>{@link BulkWorker} takes a batch, and makes attempts until every operation has a result.
 *   <li>{@link BulkAttempt} sends the batch with {@link BulkClient}, and splits it if the whole request fails.
 *       {@link DeleteGuard} and {@link NumberGuard} check its operations before and after the request.
 *   <li>{@link BulkItemClassifier} classifies each item of the response. A version conflict is a success: the record is
 *       stale if the index has a newer version, and a duplicate if it has the same one.
 *   <li>{@link ShardSync} makes sure that a duplicate's document is durable, before that conflict counts.
 *   <li>{@link BulkResultHandler} reports the results to the task.
 * </ol>
 */
package io.effectivelyonce.elasticsearch.bulk;
