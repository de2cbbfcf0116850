package io.effectivelyonce.endtoend.scenario;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Limit;
import io.effectivelyonce.endtoend.ProgramOutput;
import io.effectivelyonce.endtoend.RunbookPage;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A connector with a topic of one partition, and what an operator does to it. */
final class OperatedSink {
    static final Limit LIMIT = Limit.ofSeconds(120).lookingEvery(Duration.ofMillis(200));

    private final Checkout checkout;
    private final ConnectWorker worker;
    private final ConnectRest rest;
    private final Topics topics;
    private final String topic;
    private String name;

    OperatedSink(Checkout checkout, ConnectWorker worker, Topics topics, String topic) {
        this.checkout = checkout;
        this.worker = worker;
        this.rest = worker.rest();
        this.topics = topics;
        this.topic = topic;
        this.name = topic;
    }

    void create(Map<String, String> config) {
        rest.put(name, config);
    }

    Map<String, String> config() {
        Map<String, String> config = new HashMap<>();
        rest.config(name)
                .properties()
                .forEach(option -> config.put(option.getKey(), option.getValue().asText()));
        config.remove("name");
        return config;
    }

    /** Waits until the sink has committed the end of its topic, and fails if it stops instead. */
    void awaitEnd() {
        awaitEnd(name, topic);
    }

    private void awaitEnd(String connector, String read) {
        failureBeforeEnd(connector, read).ifPresent(trace -> {
            throw new IllegalStateException(connector + " has failed: " + trace);
        });
    }

    /** Waits for the end of the topic or a failure, and returns whether there is one with this message. */
    boolean stopsWith(String message) {
        return failureBeforeEnd(name, topic)
                .filter(trace -> trace.contains(message))
                .isPresent();
    }

    private Optional<String> failureBeforeEnd(String connector, String read) {
        long end = topics.end(read);
        LIMIT.await(
                () -> topics.committed(connector, read) == end
                        || failure(connector).isPresent(),
                () -> connector + " has not read " + read + " up to " + end);
        return failure(connector);
    }

    private Optional<String> failure(String connector) {
        return rest.status(connector).findValuesAsText("trace").stream().findFirst();
    }

    /** Stops the connector first, so that no task of the old configuration is left. */
    void restartWith(Map<String, String> changes) {
        rest.stop(name);
        Map<String, String> config = config();
        config.putAll(changes);
        rest.put(name, config);
        rest.requestResume(name);
    }

    void recreateTopic() {
        rest.stop(name);
        topics.recreate(topic);
        rest.resetOffsets(name);
        rest.requestResume(name);
    }

    /** Returns whether the command has found that safe, and done it. */
    boolean replayByCommand() {
        CommandRun replay = CommandRun.on(worker, "replay " + name + " --from beginning --execute");
        if (replay.objects()) {
            return false;
        }
        replay.succeeded();
        return true;
    }

    /** Exits with 1 if the record is rejected again, so the effects alone tell what it did. */
    void redriveByCommand() {
        CommandRun.on(worker, "dead-letters redrive " + name + " --all --out-of-order --execute");
    }

    /** @param checked whether to keep the check of the page by REST, which refuses a control */
    void replay(boolean checked) {
        follow("Replay a topic", block -> checked ? block : block.replace("check_replay", ":"));
    }

    /** @param byRunbook false to create the connector again, with a new consumer name too */
    void rename(boolean byRunbook) {
        String renamed = topic + "-renamed";
        if (byRunbook) {
            follow("Rename a connector", block -> block.replace("sink-orders", renamed));
        } else {
            Map<String, String> config = config();
            config.replaceAll((option, value) -> option.endsWith(".consumer") ? renamed : value);
            rest.delete(name);
            rest.put(renamed, config);
        }
        name = renamed;
    }

    /**
     * Re-drives the queue that has this after the topic's name.
     *
     * @param asDeadLetters false to read the queue like any other topic
     */
    void redrive(String queue, boolean asDeadLetters) {
        String connector = topic + "-redrive";
        follow(
                "Redrive with a second connector",
                block -> block.replace("dead-letters.business", topic + queue)
                        .replace("redrive-business", connector)
                        .replace("\"true\"", "\"" + asDeadLetters + "\""));
        awaitEnd(connector, topic + queue);
        rest.delete(connector);
    }

    private void follow(String title, UnaryOperator<String> edit) {
        RunbookPage page = RunbookPage.named(checkout, title);
        try {
            String block = edit.apply(page.blocks("sh").get(0).replace("sink-business", name));
            ProgramOutput output = page.paste(block, Map.of("CONNECT", worker.url()));
            if (output.code() != 0) {
                throw new IllegalStateException(page.heading() + ": " + output.text());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while following " + page.heading(), e);
        }
    }

    void delete() {
        rest.delete(name);
    }
}
