/** Measures how soon the plugins give an outcome to records with extreme values. */
package io.effectivelyonce.benchmarks.values;
