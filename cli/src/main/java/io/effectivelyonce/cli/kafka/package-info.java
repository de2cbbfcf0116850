/** Reading topics and the offsets of groups. */
package io.effectivelyonce.cli.kafka;
