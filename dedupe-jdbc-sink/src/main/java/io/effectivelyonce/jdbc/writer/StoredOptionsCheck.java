package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.offsets.OptionRows;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Compares the {@link StoredOptions} before a writer's first record of each topic, and again after a rewind, because a
 * failover or a restore may have lost them. That happens in transactions without events, so that no writer waits for
 * the events of another one.
 */
final class StoredOptionsCheck {
    private final JdbcSinkConfig config;
    private final InstantSource clock;
    private final Set<String> checkedTopics = new HashSet<>();
    private final Set<PartitionAssignment> seenRewinds = new HashSet<>();

    StoredOptionsCheck(JdbcSinkConfig config, InstantSource clock) {
        this.config = config;
        this.clock = clock;
    }

    /**
     * Must be called between transactions.
     *
     * @throws ConnectException if the task must fail
     */
    void check(WriteSession session, List<PendingRecord<JdbcEvent>> records, OffsetUpdates offsets)
            throws DatabaseException {
        // A redrive reads the events of another connector on purpose.
        if (config.redrives()) {
            return;
        }
        seenRewinds.removeIf(assignment -> !assignment.isActive());
        for (PendingRecord<JdbcEvent> record : records) {
            String topic = record.record().originalTopic();
            if (record.assignment().begunBy().isPresent() && seenRewinds.add(record.assignment())) {
                checkedTopics.remove(topic);
            }
            if (!checkedTopics.contains(topic)) {
                check(new Rows(session, offsets), topic);
                checkedTopics.add(topic);
            }
        }
    }

    private void check(Rows rows, String topic) throws DatabaseException {
        try {
            Optional<String> refusal = config.storedOptions().check(rows, topic);
            if (refusal.isPresent()) {
                throw new ConnectException(refusal.get());
            }
        } catch (SQLException e) {
            DatabaseKind kind = config.connection().kind();
            throw SqlStateClassifier.beforeAnyRecord(kind, "storing the options in the offsets table", e);
        }
    }

    private final class Rows implements StoredOptions.Store<DatabaseException> {
        private final WriteSession session;
        private final OffsetUpdates offsets;

        Rows(WriteSession session, OffsetUpdates offsets) {
            this.session = session;
            this.offsets = offsets;
        }

        private OptionRows begin() throws DatabaseException {
            OffsetSteps.beginWithoutEventsOrOffsets(session, offsets);
            return new OptionRows(session.partitionStartRows());
        }

        @Override
        public Optional<String> read(String topic) throws SQLException, DatabaseException {
            Optional<String> text = begin().read(topic);
            session.transactionStarter().rollback();
            return text;
        }

        @Override
        public boolean hasRead(String topic) throws SQLException, DatabaseException {
            OffsetSteps.beginWithoutEventsOrOffsets(session, offsets);
            boolean hasRead = session.partitionStartRows().hasRead(topic);
            session.transactionStarter().rollback();
            return hasRead;
        }

        @Override
        public void replace(String topic, Optional<String> found, String text) throws SQLException, DatabaseException {
            begin().replace(topic, found, text, clock.millis());
            session.commit();
        }
    }
}
