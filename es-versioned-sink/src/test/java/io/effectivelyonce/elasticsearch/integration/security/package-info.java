/** Tests TLS, credentials and privileges. */
package io.effectivelyonce.elasticsearch.integration.security;
