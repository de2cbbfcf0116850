/** Makes single HTTP requests, and says what their responses mean. */
package io.effectivelyonce.http.delivery;
