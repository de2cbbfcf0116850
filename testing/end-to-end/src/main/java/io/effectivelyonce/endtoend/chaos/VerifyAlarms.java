package io.effectivelyonce.endtoend.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.EventHeaders;
import io.effectivelyonce.endtoend.environment.Sink;
import io.effectivelyonce.endtoend.fault.Fault;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs {@code verify} in a fault run. The audit, which shares no code with it, decides whether anything is lost; so any
 * alarm is false.
 */
final class VerifyAlarms {
    private final Environment environment;
    private final RunLog log;
    private final List<String> alarms = new ArrayList<>();
    private boolean deliveriesAreLost;
    private boolean mayStillRewind;

    VerifyAlarms(Environment environment, RunLog log) {
        this.environment = environment;
        this.log = log;
    }

    /**
     * After lost commits an alarm is right: about claims until their sink has gone back, and about delivery rows for
     * good.
     */
    void after(Fault fault) {
        deliveriesAreLost |= fault.losesCommits();
        mayStillRewind |= fault.losesCommits();
    }

    /**
     * While faults go on it may fail to know. Afterwards it must know what became of every record, except for unknown
     * e-mails.
     */
    void ask(boolean atRest) {
        if (mayStillRewind && !atRest) {
            mayStillRewind = false;
            return;
        }
        List<Sink> sinks = environment.sinks().stream()
                .filter(sink -> !sink.equals(environment.sink(Connector.SINK_NAIVE)))
                .filter(sink -> !deliveriesAreLost || !sink.equals(environment.sink(Connector.SINK_EMAILS)))
                .toList();
        String names = Connector.SOURCE_OUTBOX + " " + Connector.SOURCE_EMAIL_OUTBOX + " "
                + sinks.stream().map(Sink::name).collect(Collectors.joining(" "));
        CommandRun run = environment.command("verify --json " + names);
        List<JsonNode> accounts = run.accounts();
        long checked = 0;
        for (JsonNode account : accounts) {
            String name = account.path("connector").asText();
            long excused = sinks.stream()
                    .filter(sink -> sink.name().equals(name))
                    .mapToLong(this::lettersOfFormerNames)
                    .sum();
            if (account.path("missing").asLong() > excused || (atRest && isUnfinished(account))) {
                alarms.add(name + ": " + run);
            }
            checked += account.path("total").asLong();
        }
        if (atRest && checked == 0) {
            alarms.add("nothing was checked: " + run);
        }
        log.tell("         verify has looked at " + checked + " rows and records; " + alarms.size() + " alarms so far");
    }

    private boolean isUnfinished(JsonNode account) {
        return account.path("waiting").asLong() > 0
                || account.path("cannot-know").asLong()
                        > recordsOfUnknownMails(account.path("connector").asText())
                || account.path("note").asText().contains("cannot know");
    }

    /** The SMTP sink skips an unknown e-mail, and nobody decides it in a fault run. */
    private long recordsOfUnknownMails(String name) {
        Sink smtp = environment.sink(Connector.SINK_SMTP);
        if (smtp == null || !smtp.name().equals(name)) {
            return 0;
        }
        Set<String> unknown = environment.faultPoints().smtp().eventsWithoutResult();
        return environment.watch().records(smtp.topic()).stream()
                .filter(record ->
                        unknown.contains(EventHeaders.find(record, "id").orElse("")))
                .count();
    }

    /** The command finds only the dead letters of a connector's present name. */
    private long lettersOfFormerNames(Sink sink) {
        return environment.watch().records(sink.deadLetters()).stream()
                .map(letter -> letter.headers().lastHeader("__connect.errors.connector.name"))
                .filter(name -> name != null && !sink.name().equals(new String(name.value(), StandardCharsets.UTF_8)))
                .count();
    }

    List<String> alarms() {
        return List.copyOf(alarms);
    }
}
