/** Sends individual HTTP requests, and classifies their responses. */
package io.effectivelyonce.http.delivery;
