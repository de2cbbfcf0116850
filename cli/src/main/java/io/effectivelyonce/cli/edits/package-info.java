/**
 * Finds the differences between two configurations of a sink that can silently repeat, drop or strand events. Four
 * kinds of change are harmful: to the event IDs, to the version source, to the location of the stored state, and to the
 * position in the topics.
 */
package io.effectivelyonce.cli.edits;
