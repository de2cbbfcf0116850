/** Compares the HTTP sink with a simple loop that uses the same HTTP client. */
package io.effectivelyonce.benchmarks.http;
