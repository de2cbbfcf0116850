package io.effectivelyonce.localstack.connect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which answers of a worker are worth a repetition; each of these was given by one, or stands in Connect's sources. */
class RestClientTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | connection.url: the database did not answer within 10 seconds; connection.validate=false applies a configuration
            400 | dedupe.table.name: looking at claims table processed_events failed with SQLSTATE 57014 (query_canceled)
            400 | connecting to the delivery table failed with SQLSTATE 08001 (no connection): Connection attempt timed out
            409 | Cannot complete request momentarily due to stale configuration (typically caused by a concurrent config change)
            500 | Cannot produce to config topic without claiming write privileges first
            500 | Failed to perform fencable send to config topic
            500 | Failed to write to config topic; this may be due to a transient error and the request can be safely retried
            500 | Error writing connector configuration to Kafka
            500 | IO Error trying to forward REST request: java.net.ConnectException: Connection refused
            500 | Request timed out
            500 | Worker is shutting down
            500 | Failed to read to end of config topic before modifying connector offsets
            500 | Failed to reset consumer group offsets for connector a, because its tasks haven't stopped completely
            503 | Worker is still starting up.
            """)
    void aWorkerThatIsInBetweenIsAskedAgain(int status, String message) {
        assertThat(RestClient.isUndecided(status, message)).as(message).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | {}
            204 |
            400 | Connector configuration is invalid and contains the following 1 error(s)
            400 | Connectors must be in the STOPPED state before their offsets can be modified.
            401 | User cannot access the resource.
            404 | Unknown connector: a
            """)
    void anAnswerToTheRequestIsTakenAsItIs(int status, String message) {
        assertThat(RestClient.isUndecided(status, message)).as(message).isFalse();
    }
}
