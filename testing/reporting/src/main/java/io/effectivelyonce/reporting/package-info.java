/** What all tests share: progress on the console, the seed, and the command that repeats a failure. JUnit and jqwik find it as services. */
package io.effectivelyonce.reporting;
