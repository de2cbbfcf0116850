/** Converts record values to text, in the ways that all databases share. */
package io.effectivelyonce.jdbc.encoding;
