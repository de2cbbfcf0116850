/** Fault runs in which nothing crashes: time passes, and an operator follows the runbook. */
package io.effectivelyonce.endtoend.scenario;
