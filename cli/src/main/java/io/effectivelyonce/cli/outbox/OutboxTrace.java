package io.effectivelyonce.cli.outbox;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.outbox.OutboxTopics.RowOutcome;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.source.OutboxInspector;
import io.effectivelyonce.source.config.RouterOptions;
import io.effectivelyonce.source.table.OutboxRowStatus;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.data.Struct;

/** What has become of chosen events in one polled outbox. Only a record in Kafka shows that a row was published; its mark doesn't. */
public final class OutboxTrace {
    private static final int MOST = 1_000;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Connector connector;
    private final Cluster cluster;
    private final EventSearch search;
    private final List<Row> rows = new ArrayList<>();
    private boolean found;

    /** Asks the database and Kafka. What can't be asked becomes a row that says so. */
    public OutboxTrace(Connector connector, Cluster cluster, EventSearch search) {
        this.connector = connector;
        this.cluster = cluster;
        this.search = search;
        try (OutboxInspector outbox = OutboxInspector.open(cluster.worker().resolve(connector.config()))) {
            trace(outbox);
        } catch (SQLException e) {
            unanswered(SqlStateClassifier.beforeAnyRecord(
                            DatabaseOptions.kindOf(cluster.worker().resolve(connector.config())),
                            "asking its database from this machine",
                            e)
                    .getMessage());
        } catch (CommandException | KafkaException e) {
            unanswered(Texts.messageOf(e));
        }
    }

    public List<Row> rows() {
        return rows;
    }

    /** Whether the outbox or one of its topics has a chosen event. */
    public boolean hasFound() {
        return found;
    }

    private void trace(OutboxInspector outbox) throws SQLException {
        // the table first: a row that is marked by now has its record by now
        Map<String, OutboxRowStatus> inTable = inTable(outbox);
        OutboxTopics outboxTopics = new OutboxTopics(
                connector, outbox.router().map(RouterOptions::options).orElse(Map.of()), cluster);
        Set<String> topics = outboxTopics.names();
        Set<String> withoutRecord = new LinkedHashSet<>(inTable.keySet());
        for (ConsumerRecord<byte[], byte[]> record : records(topics, outboxTopics, inTable.keySet())) {
            Optional<String> id = outboxTopics.idOf(record);
            Optional<String> fault = OutboxTopics.faultOf(record);
            boolean pending = id.map(inTable::get)
                    .filter(state -> state == OutboxRowStatus.WAITING)
                    .isPresent();
            add(
                    id,
                    fault.isPresent() ? RowOutcome.QUARANTINED : RowOutcome.PUBLISHED,
                    Optional.of(RecordPosition.of(record)),
                    fault.orElse(pending ? "its row is not marked yet" : ""));
            id.ifPresent(withoutRecord::remove);
        }
        withoutRecord.forEach(id -> addWithoutRecord(id, inTable.get(id), topics));
        found = !rows.isEmpty();
    }

    private void addWithoutRecord(String id, OutboxRowStatus state, Set<String> topics) {
        String noRecord = ", and no record of it is in " + String.join(" or ", topics);
        String why = switch (state) {
            case WAITING -> "see: effectively-once status " + connector;
            case NOT_DUE -> "the time in due.column has not come";
            case MARKED ->
                "its row is marked" + noRecord + ": a transform has dropped it, another relay has sent it"
                        + " elsewhere, or the record has expired or is older than --since";
            case EXCLUDED ->
                "its row doesn't meet pending.condition, or is pending but has a mark" + noRecord
                        + "; look at the row's status";
        };
        add(
                Optional.of(id),
                state == OutboxRowStatus.EXCLUDED ? RowOutcome.NOT_PENDING : RowOutcome.valueOf(state.name()),
                Optional.empty(),
                why);
    }

    private Map<String, OutboxRowStatus> inTable(OutboxInspector outbox) throws SQLException {
        Map<String, OutboxRowStatus> states = new LinkedHashMap<>();
        outbox.withIds(search.ids(), entry -> states.put(EventSearch.canonical(entry.id()), entry.state()));
        String key =
                outbox.router().map(router -> router.column(RouterOptions.KEY)).orElse("");
        for (String wanted : search.keys()) {
            outbox.withKey(wanted, entry -> {
                if (hasKey(((Struct) entry.record().value()).getStruct("after"), key, wanted)) {
                    states.put(EventSearch.canonical(entry.id()), entry.state());
                    requireFew(states.size(), "rows of the outbox match; choose events with --id");
                }
            });
        }
        return states;
    }

    /** In a JSON column the database has only searched for the text. */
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

    private List<ConsumerRecord<byte[], byte[]>> records(
            Set<String> topics, OutboxTopics outboxTopics, Set<String> idsOfRows) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        TopicReader reader = cluster.reader(true);
        Set<String> ids = Stream.concat(idsOfRows.stream(), search.ids().stream())
                .map(EventSearch::canonical)
                .collect(Collectors.toSet());
        reader.read(reader.ranges(topics, search.since()), batch -> {
            batch.stream()
                    .filter(record -> (record.key() != null && search.keys().contains(Texts.of(record.key())))
                            || outboxTopics.idOf(record).filter(ids::contains).isPresent())
                    .forEach(records::add);
            requireFew(records.size(), "records match; narrow the search with --since");
        });
        return records;
    }

    private static void requireFew(int count, String what) {
        if (count > MOST) {
            throw new CommandException("more than " + MOST + " " + what);
        }
    }

    private void unanswered(String why) {
        add(Optional.empty(), RowOutcome.CANNOT_KNOW, Optional.empty(), why);
    }

    private void add(Optional<String> id, RowOutcome state, Optional<RecordPosition> position, String why) {
        rows.add(new Row()
                .cell("source", connector)
                .cell("record", position)
                .cell("id", id)
                .cell("state", state)
                .below("why", why));
    }
}
