package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.database.TableName;

/**
 * How offsets are stored in the database.
 *
 * @param consumer the name under which they are stored
 * @param table the table that stores them
 * @param create whether a missing table is created
 */
public record OffsetsConfig(String consumer, TableName table, boolean create) {}
