/** The dialect of PostgreSQL. */
package io.effectivelyonce.jdbc.postgres;
