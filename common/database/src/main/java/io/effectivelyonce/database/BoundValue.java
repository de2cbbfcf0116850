package io.effectivelyonce.database;

/**
 * A parameter or column that gets its value from a record.
 *
 * @param name the name in messages, such as {@code parameter :owner} or {@code column owner}
 * @param type the type's name in the catalog, such as {@code int4}
 */
public record BoundValue(String name, String type) {}
