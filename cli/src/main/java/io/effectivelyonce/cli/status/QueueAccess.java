package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.kafka.ClientSettings;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;

/**
 * Checks with Kafka whether a sink is allowed to write to its DLQ, because Connect drops an invalid record if that
 * write is denied.
 */
final class QueueAccess {
    private static final String HARM = "Connect drops bad records while it can't write ";

    private QueueAccess() {}

    static Optional<Notice> of(Sink sink) {
        // Kafka reports nothing about a missing DLQ, which Connect creates when the first task starts.
        return DeadLetterQueue.ranges(sink).stream()
                .findAny()
                .flatMap(range -> check(sink, range.partition().topic()));
    }

    private static Optional<Notice> check(Sink sink, String queue) {
        if (sink.cluster().usesOperatorCredentials()) {
            return unknown(queue, "run status with the sink's own credentials, on a worker's machine");
        }
        try {
            ClientSettings login = sink.cluster().logins().producer(sink.connector());
            Optional<Boolean> allowed = sink.cluster().admin(login).allows(AclOperation.WRITE, queue);
            if (allowed.isEmpty()) {
                return unknown(
                        queue,
                        "the brokers don't report it, so send a test record; see"
                                + " docs/operating/production-checklist.md#dead-letter-queues");
            }
            return allowed.get() ? Optional.empty() : refused(queue, login.missingGrant("Write on topic " + queue));
        } catch (CommandException e) {
            return refused(queue, "its producer's credentials could not be tested: " + e.getMessage());
        }
    }

    private static Optional<Notice> refused(String queue, String why) {
        return Optional.of(new Notice(Notice.Kind.QUEUE, HARM + queue + "; " + why, /* urgent= */ true));
    }

    private static Optional<Notice> unknown(String queue, String fix) {
        String text = "it isn't known whether the sink may write " + queue + "; " + fix;
        return Optional.of(new Notice(Notice.Kind.QUEUE, text, /* urgent= */ false));
    }
}
