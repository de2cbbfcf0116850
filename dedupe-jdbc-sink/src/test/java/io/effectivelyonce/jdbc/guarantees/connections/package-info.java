/** Tests logins and sessions on every database. */
package io.effectivelyonce.jdbc.guarantees.connections;
