/** Tests the order of requests, also while a partition moves to another task. */
package io.effectivelyonce.http.integration.order;
