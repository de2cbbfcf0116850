/** Accounts for outbox rows and records, and compares copies with their sources. Only reads. */
package io.effectivelyonce.cli.verify;
