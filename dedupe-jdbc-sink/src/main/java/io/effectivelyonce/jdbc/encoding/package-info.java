/** The forms of record values that all databases share. */
package io.effectivelyonce.jdbc.encoding;
