/** Runs one suite on each supported version of Elasticsearch and OpenSearch. */
package io.effectivelyonce.elasticsearch.integration.servers;
