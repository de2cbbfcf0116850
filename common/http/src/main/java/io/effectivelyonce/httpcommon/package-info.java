/**
 * An HTTP client for sinks: TLS, proxy, credentials, time limits, and whether a request without a response was sent.
 */
package io.effectivelyonce.httpcommon;
