package io.effectivelyonce.jdbc.mysql.claims;

/** The sink's own times, which are in UTC, as microseconds since 1970. Drivers would apply the worker's time zone to their own types. */
final class Micros {
    static final String TYPE = "datetime(6) DEFAULT CURRENT_TIMESTAMP(6)";

    /** The SQL for the time in a parameter. */
    static final String PARAMETER = "TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ? MICROSECOND";

    private Micros() {}

    /** The SQL that reads a column. */
    static String of(String column) {
        return "timestampdiff(MICROSECOND, '1970-01-01', " + column + ")";
    }
}
