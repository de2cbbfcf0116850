/** Elasticsearch and OpenSearch. */
package io.effectivelyonce.localstack.elasticsearch;
