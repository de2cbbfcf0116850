package io.effectivelyonce.http.simulation;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.delivery.table.TableConnection;
import io.effectivelyonce.http.Environment;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.httpcommon.AsyncSender;
import io.effectivelyonce.httpcommon.HttpClientConfig;
import io.effectivelyonce.sink.EarlierRecords;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What a task gets instead of the real clock, network and database.
 *
 * @param tables connects to the table, for a task that does or doesn't send rejected requests again
 */
record SimulatedEnvironment(
        Scheduler scheduler, Supplier<AsyncSender> senders, Function<Boolean, TableConnection> tables)
        implements Environment {

    @Override
    public AsyncSender newSender(HttpClientConfig client, Duration connectTimeout, Duration timeout) {
        return senders.get();
    }

    @Override
    public TableConnection newTableConnection(
            HttpSinkConfig config, RefreshableConnectionConfig database, EarlierRecords earlier) {
        return tables.apply(config.deliveryTable().orElseThrow().resendsRejected());
    }
}
