/** Runs one suite on each database and driver; the packages below hold the parts of that suite by subject. */
package io.effectivelyonce.jdbc.guarantees;
