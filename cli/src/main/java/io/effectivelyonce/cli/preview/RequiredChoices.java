package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.Settings;
import java.util.Map;

/** The upgrade checks for HTTP and SMTP sinks that omit an option that has no default. */
final class RequiredChoices {
    static final ChangedDefault ON_UNKNOWN = adding(
            "behavior.on.unknown",
            "fail",
            "an HTTP sink without an idempotency key requires behavior.on.unknown. The value fail keeps the current"
                    + " behaviour, in which a single timeout or status 502 fails the task");

    static final ChangedDefault TIMEZONE = adding(
            "template.timezone",
            "UTC",
            "a template with format.date or format.datetime requires template.timezone. No zone changes the values that"
                    + " the template can format now, so preferably replace UTC with the time zone of its readers");

    private RequiredChoices() {}

    private static ChangedDefault adding(String option, String value, String description) {
        return new ChangedDefault(
                connector -> lacks(connector, option), description, connector -> Map.of(option, value));
    }

    /** Only the sink knows when it needs the option, so its validation decides. */
    private static boolean lacks(Settings connector, String option) {
        ConnectorKind kind = connector.connector().kind();
        return (kind == ConnectorKind.HTTP_SINK || kind == ConnectorKind.SMTP_SINK)
                && kind.sink().orElseThrow().options().checkInWorker(connector.comparable()).problemsOf(option).stream()
                        .anyMatch(problem -> problem.contains("is required"));
    }
}
