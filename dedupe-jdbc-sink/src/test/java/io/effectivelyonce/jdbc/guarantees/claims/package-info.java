/** Tests the sink's own tables of claims and offsets on every database. */
package io.effectivelyonce.jdbc.guarantees.claims;
