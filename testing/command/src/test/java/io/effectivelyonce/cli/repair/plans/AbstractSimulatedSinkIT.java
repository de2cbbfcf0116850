package io.effectivelyonce.cli.repair.plans;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Service;
import io.effectivelyonce.cli.repair.plans.Event.Fate;
import io.effectivelyonce.cli.repair.plans.SinkForm.Server;
import io.effectivelyonce.cli.repair.plans.SinkForm.Trait;
import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sets up the sink of a {@link SinkForm} with its target, sends it events, and reads the target. */
abstract class AbstractSimulatedSinkIT extends AbstractCommandIT {
    @RegisterExtension
    static final MySqlExtension mariadb = new MySqlExtension(MySqlVersion.MARIADB);

    private static final ObjectMapper JSON = new ObjectMapper();

    final List<TopicPartition> partitions = List.of(
            new TopicPartition(name + "-a", 0), new TopicPartition(name + "-a", 1), new TopicPartition(name, 0));

    SinkForm form;
    Keys keys;
    private Service service;

    @AfterEach
    void stopService() {
        if (service != null) {
            service.close();
        }
    }

    @AfterEach
    void deleteSecondConnector() {
        if (form.has(Trait.SHARES_CONSUMER)) {
            connect().delete(secondConnector());
        }
    }

    private String secondConnector() {
        return name + "-a";
    }

    /** Creates the topics and the target, and sets the options of a correct sink. */
    void prepareSink() throws IOException, SQLException {
        stack.servers.kafka().createTopic(name + "-a", 2);
        switch (form.server()) {
            case POSTGRES, MARIADB -> prepareDatabase();
            case INDEX -> {
                searchSink();
                set("document.id.from=value.id", "index.gc.deletes.ms=0");
                config.remove("behavior.on.null.values");
            }
            case SERVICE -> {
                service = new Service(200);
                httpSink(service);
                set("http.api.url=" + service.url() + "${value.id}");
            }
        }
        useQueue();
        set("topics=NAME-a,NAME");
        if (keys == Keys.BYTES) {
            set("key.converter=org.apache.kafka.connect.converters.ByteArrayConverter");
        } else if (keys == Keys.STRUCT || keys == Keys.SPELLINGS) {
            set("key.converter=org.apache.kafka.connect.json.JsonConverter", "key.converter.schemas.enable=false");
        }
        set(form.options());
        if (form.server() == Server.SERVICE && config.get("delivery.table").isEmpty()) {
            config.keySet().removeIf(option -> option.startsWith("delivery."));
            config.remove("behavior.on.unknown");
        }
        if (form.has(Trait.SHARES_CONSUMER)) {
            set("name=NAME-a", "topics=NAME-a");
            connect().put(secondConnector(), config);
            set("name=NAME", "topics=NAME");
        }
    }

    private void prepareDatabase() throws SQLException {
        set("connector.class=DedupeJdbcSink", "event.id.from=header.id");
        set("dedupe.consumer=NAME");
        if (form.server() == Server.MARIADB) {
            set(
                    "connection.url=" + mariadb.url(),
                    "connection.user=" + mariadb.server().user(),
                    "connection.password=" + mariadb.server().password());
        } else {
            useDatabase("connection.");
        }
        execute("create table NAME (id int primary key, n int default 0, marks bigint default 0, v int default 0,"
                + " code text, stored_version bigint)");
        execute("create table NAME_log (n int)");
        if (form.server() == Server.POSTGRES) {
            execute("create function NAME_set(int, bigint) returns void language sql"
                    + " as 'update NAME set marks = $2 where id = $1'");
            execute("create table NAME_calls (result text)");
            execute("create table NAME_inbox (id int, marks bigint)");
            execute("create function NAME_forward() returns trigger language plpgsql"
                    + " as 'begin perform NAME_set(new.id, new.marks); return new; end'");
            execute("create trigger forward after insert on NAME_inbox for each row execute function NAME_forward()");
        }
        // An update needs its row, and the other rows are left for inserts.
        for (int row = 0; form.runsStatements() && row < History.ROWS - 1; row++) {
            execute("insert into NAME (id) values (" + row + ")");
        }
    }

    /** Lets the target forget the versions of deleted rows, as it does in time. An index here forgets them at once. */
    void forgetDeletes() throws SQLException {
        if (config.containsKey("version.column") && config.containsKey("delete.enabled")) {
            execute("delete from deleted_rows");
        }
    }

    private void execute(String statement) throws SQLException {
        if (form.server() == Server.MARIADB) {
            mariadb.run(statement.replace("NAME", name));
        } else {
            sql(statement);
        }
    }

    private List<String> query(String query) throws SQLException {
        String named = query.replace("NAME", name);
        return form.server() == Server.MARIADB ? mariadb.rows(named) : stack.database.rows(named);
    }

    void send(List<Event> events) {
        for (Event event : events) {
            TopicPartition to = event.partition();
            ProducerRecord<String, String> record =
                    new ProducerRecord<>(to.topic(), to.partition(), keys.of(event), event.value());
            record.headers()
                    .add(
                            "id",
                            new UUID(name.hashCode(), event.number()).toString().getBytes(UTF_8))
                    .add("type", event.kind().name().getBytes(UTF_8))
                    .add("version", Integer.toString(event.version()).getBytes(UTF_8))
                    .add("channel", (event.fate() == Fate.FILTERED ? "new" : "old").getBytes(UTF_8));
            stack.producer.send(record).isDone();
        }
        stack.producer.flush();
    }

    void sendUnreadable(TopicPartition to) throws Exception {
        stack.producer
                .send(new ProducerRecord<>(to.topic(), to.partition(), null, "no JSON"))
                .get();
    }

    void awaitOffsets(Map<TopicPartition, Long> ends) {
        await().atMost(LIMIT).pollDelay(Duration.ZERO).until(() -> {
            Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>(commitsOf(group()));
            if (form.has(Trait.SHARES_CONSUMER)) {
                committed.putAll(commitsOf("connect-" + secondConnector()));
            }
            boolean isAtEnd = ends.keySet().stream()
                    .allMatch(each ->
                            committed.containsKey(each) && committed.get(each).offset() == ends.get(each));
            List<String> traces = isAtEnd ? List.of() : connect().status(name).findValuesAsText("trace");
            if (!traces.isEmpty()) {
                throw new AssertionError("The sink has failed: " + traces);
            }
            return isAtEnd;
        });
    }

    private Map<TopicPartition, OffsetAndMetadata> commitsOf(String group) throws Exception {
        return stack.admin
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
    }

    TargetState readTarget() throws Exception {
        return switch (form.server()) {
            case POSTGRES, MARIADB -> readDatabase();
            case INDEX -> readIndex();
            case SERVICE -> readService();
        };
    }

    private TargetState readDatabase() throws SQLException {
        Map<Integer, Long> marks = new HashMap<>();
        for (String row : query("select concat(id, '=', marks) from NAME")) {
            String[] parts = row.split("=", 2);
            marks.put(Integer.valueOf(parts[0]), Long.valueOf(parts[1]));
        }
        List<Integer> log = query("select n from NAME_log order by n").stream()
                .map(Integer::valueOf)
                .toList();
        return new TargetState(marks, form.runsStatements() ? Optional.of(log) : Optional.empty());
    }

    private TargetState readIndex() throws Exception {
        get(name + "/_refresh");
        Map<Integer, Long> marks = new HashMap<>();
        for (JsonNode document : JSON.readTree(get(name + "/_search?size=100")).findValues("_source")) {
            if (!document.has("deleted")) {
                marks.put(document.get("id").asInt(), document.get("marks").asLong());
            }
        }
        return new TargetState(marks, Optional.empty());
    }

    private TargetState readService() throws IOException {
        Map<Integer, Long> marks = new HashMap<>();
        List<Integer> log = new ArrayList<>();
        for (String request : service.received) {
            JsonNode body = JSON.readTree(request);
            log.add(body.get("n").asInt());
            if (config.get("request.method").equals("PUT")) {
                marks.put(body.get("id").asInt(), body.get("marks").asLong());
            }
        }
        return new TargetState(marks, Optional.of(log));
    }
}
