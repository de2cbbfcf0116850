package io.effectivelyonce.endtoend.copy;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.copy.TypeTable.Cell;
import java.sql.SQLException;
import java.util.List;

/** A database with a table for each of its types, and with the connectors that copy these tables. */
interface TypeSource {

    /** The database's name in the list of differences. */
    String name();

    /** The values that Debezium is to send. */
    List<Cell> cells();

    List<TypeCopy> copies();

    /** Writes the rows that only the log has. The snapshot must be over. */
    void writeToLog() throws SQLException;

    /** Returns whether the source's server reads what has arrived in a copy as exactly the value of the cell. */
    boolean isExact(Cell cell, JsonNode arrived, TypeCopy copy) throws SQLException;
}
