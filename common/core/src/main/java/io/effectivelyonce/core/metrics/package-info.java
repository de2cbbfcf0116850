/** Metrics of a task, exported by the worker or, on older workers, as MBeans. */
package io.effectivelyonce.core.metrics;
