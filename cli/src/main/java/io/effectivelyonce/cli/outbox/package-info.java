/** What the command finds in the outbox of outbox-source. */
package io.effectivelyonce.cli.outbox;
