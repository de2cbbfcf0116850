/**
 * What the HTTP sink and the SMTP sink share. It sends requests in order per record key, with many in flight, and with
 * retries until each has an outcome. An email is a request too, and its server is the endpoint.
 */
package io.effectivelyonce.delivery;
