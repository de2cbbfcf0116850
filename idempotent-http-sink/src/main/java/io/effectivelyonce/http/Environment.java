package io.effectivelyonce.http;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.delivery.table.TableConnection;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.httpcommon.AsyncSender;
import io.effectivelyonce.httpcommon.HttpClientConfig;
import io.effectivelyonce.httpcommon.HttpSender;
import io.effectivelyonce.sink.EarlierRecords;
import java.time.Duration;

/** Provides a task's clock, threads, network and database, so that a simulation can replace them. */
public interface Environment {
    /** The real ones. */
    Environment SYSTEM = new Environment() {};

    default Scheduler scheduler() {
        return Scheduler.system();
    }

    default AsyncSender newSender(HttpClientConfig client, Duration connectTimeout, Duration timeout) {
        return new HttpSender(client, connectTimeout, timeout);
    }

    default TableConnection newTableConnection(
            HttpSinkConfig config, RefreshableConnectionConfig database, EarlierRecords earlier) {
        return TableConnection.to(config, database, earlier);
    }
}
