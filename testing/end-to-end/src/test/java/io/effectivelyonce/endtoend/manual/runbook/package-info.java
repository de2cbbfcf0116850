/** Runs the manual's procedures for operators on real servers. */
package io.effectivelyonce.endtoend.manual.runbook;
