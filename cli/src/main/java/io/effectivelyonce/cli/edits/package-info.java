/**
 * Finds the differences between two configurations of a sink that can repeat, drop or strand events without an error.
 * Four rules decide which those are: other IDs of events, another source of versions, another address of what is
 * stored, and another position in the topics.
 */
package io.effectivelyonce.cli.edits;
