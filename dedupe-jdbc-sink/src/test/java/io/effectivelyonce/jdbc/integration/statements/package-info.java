/** Tests the user's own statements and the stored functions that they call. */
package io.effectivelyonce.jdbc.integration.statements;
