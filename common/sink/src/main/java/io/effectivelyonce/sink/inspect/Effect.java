package io.effectivelyonce.sink.inspect;

import java.util.Map;

/**
 * A statement, row, document or request that a record becomes. Texts that it lacks are empty. Only the values and the body have contents
 * of the record.
 *
 * @param values the parameters, columns or headers in their order; null is SQL's null
 */
public record Effect(String action, String sql, Map<String, String> values, String body, String note) {}
