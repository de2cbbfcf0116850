package io.effectivelyonce.source.table;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The advice whose SQL depends on the database. Each statement must be right while rows wait and the application writes. */
public interface TableAdvice {
    /** The indexes that would make polls and cleanups fast, and whatever else only this database needs. */
    List<String> onSpeedAndOrder(Connection connection) throws SQLException;

    /** Statements that add a column which numbers new rows, and that give pending rows negative numbers in their present order. */
    String addSerial(String column);

    /** Statements that add a column with a UUID for each pending and each new row. */
    String addUuid(String column);
}
