/** What PostgreSQL and MySQL have in common for a test. */
package io.effectivelyonce.localstack.database;
