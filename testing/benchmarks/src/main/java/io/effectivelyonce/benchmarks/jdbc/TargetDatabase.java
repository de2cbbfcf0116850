package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.LocalStackBuilder;
import io.effectivelyonce.localstack.database.DatabaseServer;
import java.io.IOException;
import java.util.List;

/** What differs between the databases that the candidates write to. */
interface TargetDatabase {
    /** The name of the report, and of its recorded ratios. */
    String benchmark();

    List<Candidate> candidates(Candidates candidates) throws IOException;

    LocalStackBuilder addTo(LocalStackBuilder plan);

    DatabaseServer server(LocalStack stack);

    String jdbcUrl(int port, String database);

    /** The statements that create the tables. */
    List<String> tables();

    /** The statements that empty the tables. */
    List<String> clearing();

    /** The statements that give a table of orders an older row for each of these ids. */
    List<String> oldOrders(String table, List<String> ids);

    /** The statements that create a table of orders with a check of this condition. */
    List<String> checkedOrders(String table, String condition);

    /** The statement after which no earlier writes remain to be done. */
    String flushing();

    /** A cheap query for a number that changes while a table is written. */
    String growthQuery();

    /** The query for the rows per second with which the table was written. */
    String rateQuery(String table);
}
