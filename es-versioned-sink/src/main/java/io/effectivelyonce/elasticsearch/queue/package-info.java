/**
 * Operations that wait to be sent, in an order that is safe with several requests in flight. Used through
 * {@code OperationQueue}.
 */
package io.effectivelyonce.elasticsearch.queue;
