/** PostgreSQL's driver, errors, catalog and locks. */
package io.effectivelyonce.postgres;
