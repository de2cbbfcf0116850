/** Tests what the sink does with each response, and without one, if it has no delivery table. */
package io.effectivelyonce.http.integration.responses;
