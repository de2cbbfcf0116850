/**
 * Says what became of a record, and what reading or writing it now would do. Every command takes its answers from here, in four steps.
 * {@code SinkEvidence} reads a sink's offsets, decisions and dead letters. {@code Assessor} adds what the target shows, and makes a
 * {@code RecordEvidence} for each record. {@code Judgement} says from that what became of the record, and {@code ReplayEffect} what it would
 * do now. A {@code ReplayPlan} counts both.
 */
package io.effectivelyonce.cli.evidence;
