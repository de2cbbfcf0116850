/** Tests on every database that an invalid record leaves nothing behind, and holds up no other. */
package io.effectivelyonce.jdbc.guarantees.errors;
