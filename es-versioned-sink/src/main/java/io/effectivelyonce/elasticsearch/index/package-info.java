/**
 * Prepares indices for writes with versions: creates missing ones, checks each before its first write, and records the
 * version source in it.
 */
package io.effectivelyonce.elasticsearch.index;
