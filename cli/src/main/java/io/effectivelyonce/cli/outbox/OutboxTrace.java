package io.effectivelyonce.cli.outbox;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.SourceDatabase;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.outbox.OutboxTopics.RowOutcome;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.source.OutboxInspector;
import io.effectivelyonce.source.config.RouterOptions;
import io.effectivelyonce.source.table.OutboxRowState;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.data.Struct;

/**
 * Traces chosen events through the outbox of one polling source. A row counts as published only if Kafka has its
 * record, regardless of its published column.
 */
public final class OutboxTrace {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Connector connector;
    private final Cluster cluster;
    private final EventSearch search;
    private final List<ReportRow> rows = new ArrayList<>();
    private boolean found;

    /** Queries the database and Kafka. If a query fails, the output gets a row with the reason. */
    public OutboxTrace(Connector connector, Cluster cluster, EventSearch search) {
        this.connector = connector;
        this.cluster = cluster;
        this.search = search;
        try (OutboxInspector outbox = OutboxInspector.open(cluster.worker().resolve(connector.config()))) {
            trace(outbox);
        } catch (SQLException e) {
            addFailure(SourceDatabase.classify(e, connector, cluster.worker()).getMessage());
        } catch (CommandException | KafkaException e) {
            addFailure(Texts.messageOf(e));
        }
    }

    public List<ReportRow> rows() {
        return rows;
    }

    /** Returns whether the outbox or one of its topics has one of the chosen events. */
    public boolean hasFound() {
        return found;
    }

    private void trace(OutboxInspector outbox) throws SQLException {
        // The table is read before Kafka, because a row is set as published only after its record has been written.
        Map<String, OutboxRowState> inTable = inTable(outbox);
        OutboxTopics outboxTopics = new OutboxTopics(connector, cluster);
        Set<String> topics = outboxTopics.names();
        Set<String> withoutRecord = new LinkedHashSet<>(inTable.keySet());
        Set<String> ids = new HashSet<>(inTable.keySet());
        search.ids().forEach(id -> ids.add(EventSearch.canonical(id)));
        Predicate<ConsumerRecord<byte[], byte[]>> chosen =
                record -> search.keys().contains(Texts.of(record.key()))
                        || outboxTopics.idOf(record).filter(ids::contains).isPresent();
        for (ConsumerRecord<byte[], byte[]> record :
                search.matching(topics, cluster.reader(connector, topics, /* committedOnly= */ true), chosen)) {
            Optional<String> id = outboxTopics.idOf(record);
            Optional<String> problem = OutboxTopics.problemOf(record);
            boolean pending = id.isPresent() && inTable.get(id.get()) == OutboxRowState.WAITING;
            RowOutcome outcome = problem.isPresent() ? RowOutcome.QUARANTINED : RowOutcome.PUBLISHED;
            String why = problem.orElse(pending ? "its row is not marked as published yet" : "");
            add(id, outcome, Optional.of(RecordPosition.of(record)), why);
            id.ifPresent(withoutRecord::remove);
        }
        withoutRecord.forEach(id -> addWithoutRecord(id, inTable.get(id), topics));
        found = !rows.isEmpty();
    }

    private void addWithoutRecord(String id, OutboxRowState state, Set<String> topics) {
        String noRecord = ", and no record of it is in " + String.join(" or ", topics);
        String why = switch (state) {
            case WAITING -> "see: " + PrintedCommand.of("status", connector.name());
            case NOT_DUE -> "the time in due.column has not come";
            case MARKED ->
                "its row is marked as published" + noRecord + ": a transform has dropped it, another relay has sent it"
                        + " elsewhere, or the record has expired or is older than --since";
            case EXCLUDED ->
                "its row doesn't meet pending.condition, or is pending although its published column is set" + noRecord
                        + "; look at the row's status";
        };
        // The other states have the same names as their outcomes.
        RowOutcome outcome =
                state == OutboxRowState.EXCLUDED ? RowOutcome.NOT_PENDING : RowOutcome.valueOf(state.name());
        add(Optional.of(id), outcome, Optional.empty(), why);
    }

    private Map<String, OutboxRowState> inTable(OutboxInspector outbox) throws SQLException {
        Map<String, OutboxRowState> states = new LinkedHashMap<>();
        outbox.withIds(search.ids(), entry -> states.put(EventSearch.canonical(entry.id()), entry.state()));
        String key =
                outbox.router().map(router -> router.column(RouterOptions.KEY)).orElse("");
        for (String wanted : search.keys()) {
            outbox.withKey(wanted, entry -> {
                // The source's record has the form of Debezium's change event, whose field "after" is the row.
                if (hasKey(((Struct) entry.record().value()).getStruct("after"), key, wanted)) {
                    states.put(EventSearch.canonical(entry.id()), entry.state());
                }
                if (states.size() > EventSearch.MAX_RESULTS) {
                    throw new CommandException("more than " + EventSearch.MAX_RESULTS
                            + " rows of the outbox match; select events with --id");
                }
            });
        }
        return states;
    }

    /**
     * Checks the key exactly if it is a field of a JSON column, because the database has then only searched the column
     * for the key's text.
     */
    private static boolean hasKey(Struct row, String path, String wanted) {
        if (row.schema().field(path) != null) {
            return true;
        }
        List<String> names = List.of(path.split("\\.", -1));
        try {
            JsonNode node = JSON.readTree(String.valueOf(row.get(names.get(0))));
            for (String name : names.subList(1, names.size())) {
                node = node.path(name);
            }
            return node.isValueNode() && node.asText().equals(wanted);
        } catch (JsonProcessingException e) {
            return false;
        }
    }

    private void addFailure(String why) {
        add(Optional.empty(), RowOutcome.CANNOT_KNOW, Optional.empty(), why);
    }

    private void add(Optional<String> id, RowOutcome state, Optional<RecordPosition> position, String why) {
        rows.add(new ReportRow()
                .cell("source", connector)
                .cell("record", position)
                .cell("id", id)
                .cell("state", state)
                .below("why", why));
    }
}
