/** The source connector that polls an outbox table. */
package io.effectivelyonce.source;
