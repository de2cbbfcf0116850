package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.database.TableName;

/**
 * The settings for holds. A hold keeps the later records of a key from overtaking a record that the sink has rejected.
 * The consumer name, and whether a missing table is created, are those of the {@link ClaimsConfig}.
 *
 * @param preservesKeyOrder whether a rejected record blocks its key
 * @param table the table of held records
 * @param maxRecords the number of held records at which a task fails
 * @param maxKeys the number of blocked keys at which a task fails
 */
public record HoldsConfig(boolean preservesKeyOrder, TableName table, int maxRecords, int maxKeys) {}
