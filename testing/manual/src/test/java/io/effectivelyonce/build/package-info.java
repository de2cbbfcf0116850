/** Tests the build itself: its rules for packages and tests, and how it selects, repeats and reports tests. */
package io.effectivelyonce.build;
