/** PostgreSQL and PgBouncer. */
package io.effectivelyonce.localstack.postgres;
