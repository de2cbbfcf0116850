/** What operators have decided about records, and the topic that keeps it. */
package io.effectivelyonce.cli.decisions;
