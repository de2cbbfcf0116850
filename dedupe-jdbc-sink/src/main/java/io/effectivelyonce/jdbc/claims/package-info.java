/** Claims event ids in the claims table so that each event is applied once, and deletes claims when they expire. */
package io.effectivelyonce.jdbc.claims;
