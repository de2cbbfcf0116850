/** Tests bulk requests and their retries against a scripted server. */
package io.effectivelyonce.elasticsearch.integration.requests;
