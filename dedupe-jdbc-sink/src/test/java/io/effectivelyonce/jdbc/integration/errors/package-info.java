/** Tests whether an error of the database rejects a record, makes the task wait, or fails it. */
package io.effectivelyonce.jdbc.integration.errors;
