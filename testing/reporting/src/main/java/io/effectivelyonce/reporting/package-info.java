/**
 * What all tests share: settings of the JDK, the seed, and the command that repeats a failure. JUnit and jqwik find it
 * as services.
 */
package io.effectivelyonce.reporting;
