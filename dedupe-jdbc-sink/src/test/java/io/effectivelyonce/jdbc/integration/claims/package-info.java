/** Tests what is particular to PostgreSQL about the sink's own tables of claims and offsets. */
package io.effectivelyonce.jdbc.integration.claims;
