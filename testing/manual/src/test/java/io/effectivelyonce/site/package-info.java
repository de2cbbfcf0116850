/** Compares the pages of the manual with the code, and checks their links and blocks. */
package io.effectivelyonce.site;
