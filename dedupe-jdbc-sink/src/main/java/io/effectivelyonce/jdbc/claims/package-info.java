/**
 * Claims event IDs in the claims table so that each event is applied once, and deletes claims when they expire. The
 * words claim, consumer name and retention cutoff are defined in docs/getting-started/concepts.md#glossary.
 */
package io.effectivelyonce.jdbc.claims;
