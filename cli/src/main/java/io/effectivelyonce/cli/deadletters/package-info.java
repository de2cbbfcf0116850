/** Dead letter queues, and what was done about their records. */
package io.effectivelyonce.cli.deadletters;
