/**
 * Says what became of a record, and what reading or writing it now would do. {@link io.effectivelyonce.cli.evidence.Rule} ranks the
 * evidence, and every command takes its answers from here.
 */
package io.effectivelyonce.cli.evidence;
