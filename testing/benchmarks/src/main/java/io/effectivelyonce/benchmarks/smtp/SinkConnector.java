package io.effectivelyonce.benchmarks.smtp;

import io.effectivelyonce.benchmarks.Build;
import io.effectivelyonce.benchmarks.Mails;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.connect.ConnectRest;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** The SMTP sink with one task and its defaults, and with its delivery table in PostgreSQL. */
final class SinkConnector {
    private final LocalStack stack;
    private int runs;

    SinkConnector(LocalStack stack) {
        this.stack = stack;
    }

    /** Sends the mails, and returns the mails per second. */
    double run(Build build, Latency latency, int mails)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        String name = "smtp-" + ++runs;
        // The topic has no further mails, which the sink would encode ahead during the measurement.
        stack.kafka().createTopic(name, 1);
        Mails.send(stack.kafka().bootstrapServers(), name, mails);
        ConnectRest rest = stack.workers().get(build.index()).rest();
        try (Receiver receiver = new Receiver(latency, mails)) {
            rest.put(name, config(build, name, receiver));
            try {
                return receiver.await();
            } finally {
                rest.stop(name); // waits for the task, which would slow down the next candidate
                rest.delete(name);
            }
        }
    }

    private Map<String, String> config(Build build, String topic, Receiver receiver) {
        Map<String, String> config = new HashMap<>();
        config.put("connector.class", "io.effectivelyonce.smtp.SmtpSinkConnector");
        config.put("consumer.override.isolation.level", "read_committed");
        config.put("topics", topic);
        config.put("key.converter", "org.apache.kafka.connect.storage.StringConverter");
        config.put("header.converter", "org.apache.kafka.connect.storage.StringConverter");
        config.put("value.converter", "io.effectivelyonce.sink.json.ExactJsonConverter");
        config.put("smtp.host", receiver.host());
        config.put("smtp.port", Integer.toString(receiver.port()));
        config.put("smtp.security", "none");
        config.put("mail.from", Mails.FROM);
        config.put("mail.to", "${value.to}");
        config.put("mail.subject", "${value.subject}");
        config.put("template.text", "{{text}}");
        config.put("behavior.on.unknown", "fail");
        config.put("delivery.table", "deliveries");
        config.put("delivery.consumer", topic);
        config.put(
                "delivery.connection.url",
                stack.postgres().database("deliveries_" + build.index()).jdbcUrl());
        config.put("delivery.connection.user", stack.postgres().user());
        config.put("delivery.connection.password", stack.postgres().password());
        return config;
    }
}
