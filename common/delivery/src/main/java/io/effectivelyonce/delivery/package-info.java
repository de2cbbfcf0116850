/**
 * Request delivery, shared by the HTTP sink and the SMTP sink. Requests are sent in order per record key, with many in
 * flight, and are retried until each has an outcome. An email also counts as a request, and its SMTP server as the
 * endpoint.
 */
package io.effectivelyonce.delivery;
