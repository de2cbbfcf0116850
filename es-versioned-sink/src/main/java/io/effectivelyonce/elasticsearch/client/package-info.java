/** Sends requests to the nodes, and handles credentials, TLS, proxies, request signing and node selection. */
package io.effectivelyonce.elasticsearch.client;
