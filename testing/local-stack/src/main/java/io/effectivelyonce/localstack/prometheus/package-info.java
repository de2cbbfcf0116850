/** Prometheus. */
package io.effectivelyonce.localstack.prometheus;
