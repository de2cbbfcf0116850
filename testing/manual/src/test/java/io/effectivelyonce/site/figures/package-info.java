/** Draws the manual's figures and images from the recorded benchmarks, and compares them with the pages. */
package io.effectivelyonce.site.figures;
