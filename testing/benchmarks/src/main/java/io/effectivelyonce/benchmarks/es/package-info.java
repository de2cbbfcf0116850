/**
 * Compares the Elasticsearch sink with a bulk loader, which is the upper limit, and with a consumer that sends one
 * request at a time.
 */
package io.effectivelyonce.benchmarks.es;
