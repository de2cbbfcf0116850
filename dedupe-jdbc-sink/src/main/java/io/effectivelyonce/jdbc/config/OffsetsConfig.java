package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.database.TableName;

/**
 * The settings for storing offsets in the database.
 *
 * @param consumer the name under which the offsets are stored
 * @param table the offsets table
 * @param create whether a missing table is created
 * @param resetsToEarliest false if the connector overrides Connect's {@code auto.offset.reset=earliest}
 */
public record OffsetsConfig(String consumer, TableName table, boolean create, boolean resetsToEarliest) {}
