/** Compares the SMTP sink with a simple loop that uses the same mail library. */
package io.effectivelyonce.benchmarks.smtp;
