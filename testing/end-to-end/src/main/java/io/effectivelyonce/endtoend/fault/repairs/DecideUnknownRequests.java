package io.effectivelyonce.endtoend.fault.repairs;

import io.effectivelyonce.endtoend.Limit;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.MailTrouble;
import io.effectivelyonce.endtoend.environment.Sink;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Answers are lost, and the sink without keys may not resend. The operator asks the provider, and records what it says
 * with the command.
 */
public record DecideUnknownRequests() implements Fault {
    private static final String OPTION = "behavior.on.unknown";

    @Override
    public String kind() {
        return "operator decides unknown requests";
    }

    @Override
    public String description() {
        return kind();
    }

    @Override
    public boolean strike(ShopRun run) {
        Environment environment = run.environment();
        Sink sink = environment.sink(Connector.SINK_EMAILS_WITHOUT_KEYS);
        environment.operator().mustStop(sink, OPTION);
        Runnable resend = sink.setForNow(OPTION, "fail");
        environment.mailWithoutKeys().begin(MailTrouble.ANSWERS_LOST);
        boolean stopped =
                new Limit(PATIENCE).reaches(() -> environment.operator().hasStopped(sink));
        environment.mailWithoutKeys().endTrouble();
        sink.stop();
        Map<String, String> idsByDecision = new TreeMap<>();
        for (String id : environment
                .command("unknown list " + sink.name() + " --json")
                .json()
                .findValuesAsText("id")) {
            idsByDecision.merge(wasSent(environment, id) ? "sent" : "not-done", " --id " + id, String::concat);
        }
        idsByDecision.forEach((decision, ids) -> environment
                .command("unknown decide " + sink.name() + " " + decision + ids + " --execute")
                .succeeded());
        resend.run();
        sink.resume();
        environment.operator().hasRepaired(sink);
        return stopped && !idsByDecision.isEmpty();
    }

    private static boolean wasSent(Environment environment, String id) {
        try {
            List<String> subjects = environment
                    .pipeline()
                    .shop()
                    .rows("select concat('Your order ', aggregateid) from outbox where %s = '%s'"
                            .formatted(environment.pipeline().shopDatabase().eventId(), id));
            return environment.mailWithoutKeys().accepted().stream()
                    .anyMatch(mail -> subjects.contains(mail.subject()));
        } catch (SQLException e) {
            throw new IllegalStateException("The order of event " + id + " could not be read", e);
        }
    }
}
