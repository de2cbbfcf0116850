package io.effectivelyonce.jdbc.mysql.claims;

/**
 * Builds the SQL that exchanges the timestamps of the sink's own tables as microseconds since 1970 in UTC. With JDBC's
 * time types, the drivers would apply the worker's time zone.
 */
final class EpochMicrosSql {
    static final String TYPE = "datetime(6) DEFAULT CURRENT_TIMESTAMP(6)";

    /** This SQL turns a parameter with microseconds into a timestamp. */
    static final String PARAMETER = "TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ? MICROSECOND";

    private EpochMicrosSql() {}

    /** Returns the SQL that reads a timestamp column as microseconds. */
    static String of(String column) {
        return "timestampdiff(MICROSECOND, '1970-01-01', " + column + ")";
    }
}
