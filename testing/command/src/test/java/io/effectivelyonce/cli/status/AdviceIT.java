package io.effectivelyonce.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.Service;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the CLI's advice on running connectors. {@code UnsafeSettingsTest} has the cases of each rule. */
class AdviceIT extends AbstractCommandIT {
    private static final String TAKES = "would take events from ";

    @Test
    void keepsClaimsAndSkipsAbortedRecord() throws Exception {
        jdbcSink();
        useQueue();
        config.remove("errors.deadletterqueue.context.headers.enable");
        pay(1);
        deploy();
        awaitOffset(1);
        assertThat(run("status NAME").exits(0).hides("advice:").out()).containsOnlyOnce("There is advice");
        run("status NAME --prometheus").exits(0).hides("advice");
        assertThat(run("status NAME --json").json().at("/connectors/0/advice").asText())
                .contains("aborted");

        followAdvice("dedupe.consumer=" + name, "aborted", "table.create", "digits", "context headers");
        readAgain();
        abortPayment();
        pay(2, 700);

        awaitStatus("idle", "open dead letters: 1");
        assertThat(amounts()).containsExactly("1", "2");
        run("status NAME").hides("advice");
        run("preview " + configFile()).exits(0).hides("advice");
    }

    @Test
    void repeatsNoRequest() throws Exception {
        try (Service service = new Service(200)) {
            httpSink(service);
            useQueue();
            set("record.max.attempts=3", "delivery.consumer=");
            pay(1);
            deploy();
            awaitOffset(1);

            followAdvice("delivery.consumer=" + name, "too.old", "retry.timeout", "max.attempts", "table.create");
            readAgain();
            pay(2);

            awaitOffset(2);
            assertThat(service.received).containsExactly("{\"amount\":1}", "{\"amount\":2}");
            run("status NAME --verbose").hides("advice");
        }
    }

    @Test
    void givesDebeziumValidOptions() {
        useDatabase("database.");
        set(
                "connector.class=io.debezium.connector.postgresql.PostgresConnector",
                "database.hostname=127.0.0.1",
                "database.port=" + stack.servers.postgres().port(),
                "database.dbname=command",
                "plugin.name=pgoutput",
                "topic.prefix=NAME",
                "errors.tolerance=all",
                "snapshot.mode=always",
                "transforms=outbox",
                "transforms.outbox.type=io.effectivelyonce.outbox.OutboxEventRouter");
        config.keySet().removeIf(option -> option.equals("topics") || option.equals("database.url"));
        String[] findings = {"drops a row", "whole outbox", "disk"};

        config.putAll(Run.advisedOptions(
                run("status --verbose " + configFile()).prints(findings).out()));

        run("status --verbose " + configFile()).hides(findings);
        assertThat(connect().validate(config.get("connector.class"), config)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc", "http", "smtp"})
    void warnsOfCopiedConsumerName(String kind) throws Exception {
        try (Service service = new Service(200)) {
            configure(kind, service);
            String consumer = kind.equals("jdbc") ? "dedupe.consumer" : "delivery.consumer";
            String url = kind.equals("jdbc") ? "connection.url" : "delivery.connection.url";
            set(consumer + "=shop-NAME");
            deploy();
            connect().awaitRunning(name, LIMIT);

            preview().hides(TAKES);
            preview(consumer + "=").prints("set " + consumer + "=shop-" + name);
            set("name=copy");
            // The topic is empty, so the preview itself fails.
            assertThat(preview().exits(3).err()).startsWith("effectively-once: warning: this file " + TAKES + name);
            Run accepted = run(
                    "preview --json --header id=1 --value-file " + stack.file("{\"amount\":1}") + " " + configFile());
            assertThat(accepted.exits(0).json().path("shared").asText()).contains(TAKES, consumer);
            preview("topics=", "topics.regex=NAME").prints(TAKES);
            preview(url + "=" + stack.secret("unseen")).prints("if both", TAKES);
            preview(consumer + "=own", "consumer.override.group.id=" + group()).prints(TAKES, "consumer group");
            preview("topics=other-NAME").hides(TAKES);
            preview(consumer + "=own").hides(TAKES);
            preview(url + "=" + config.get(url).replace("/command", "/staging")).hides(TAKES);
            connect().stop(name);
            preview().hides(TAKES);
        }
    }

    private void configure(String kind, Service service) throws Exception {
        if (kind.equals("jdbc")) {
            jdbcSink();
            return;
        }
        httpSink(service);
        if (kind.equals("smtp")) {
            // The sink gets no record, so it never needs a mail server.
            config.remove("http.api.url");
            set(
                    "connector.class=SmtpSinkConnector",
                    "smtp.host=127.0.0.1",
                    "smtp.port=" + URI.create(service.url()).getPort(),
                    "mail.from=shop@example.com",
                    "mail.to=ann@example.com",
                    "mail.subject=Paid",
                    "template.text=Thanks",
                    "behavior.on.unknown=skip");
        }
    }

    private Run preview(String... changes) {
        Map<String, String> before = new HashMap<>(config);
        set(changes);
        String file = configFile();
        config.clear();
        config.putAll(before);
        return run("preview " + file);
    }

    private void followAdvice(String... findings) {
        run("preview " + configFile()).exits(0).prints(findings);
        String advice = run("status NAME --verbose").exits(0).prints(findings).out();
        config.putAll(Run.advisedOptions(advice.substring(advice.indexOf("advice:"))));
        deploy();
    }

    private void readAgain() {
        connect().stop(name);
        connect().resetOffsets(name);
        connect().resume(name);
    }

    private void abortPayment() throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", stack.servers.kafka().bootstrapServers(), "transactional.id", name);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(name, "aborted", "{\"amount\":99}"))
                    .get();
            producer.abortTransaction();
        }
    }
}
