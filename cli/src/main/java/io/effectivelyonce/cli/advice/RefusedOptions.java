package io.effectivelyonce.cli.advice;

import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.config.UnresolvedReferences;
import io.effectivelyonce.core.connector.ServerCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs a sink's own validation on a configuration file, to find every error for which Connect would reject it. */
public final class RefusedOptions {
    /**
     * Matches the options for reaching a server and logging in. Their check depends on the machine, because a worker
     * can trust other certificates, take another route, or have another identity at AWS.
     */
    private static final String ACCESS = "(connection|elastic\\.https|proxy|aws)\\..*";

    private RefusedOptions() {}

    /** Returns a sentence for each refused option. A server that this machine can't use now only causes a warning. */
    public static List<String> of(Sink file) {
        return of(file, Set.of());
    }

    /**
     * Connect hides the error of an option with a config provider reference, and the manual tells users to find that
     * error with a preview of the file. So here a connection error of such an option is more than a warning.
     */
    public static List<String> includingHidden(Sink file) {
        Map<String, String> config = file.connector().config();
        return of(
                file,
                config.keySet().stream()
                        .filter(option ->
                                !UnresolvedReferences.in(config, option::equals).isEmpty())
                        .collect(Collectors.toSet()));
    }

    private static List<String> of(Sink file, Set<String> hiddenByConnect) {
        Map<String, Sink.Problem> problems = file.problems(/* withServers= */ false);
        if (file.cluster().usesOperatorCredentials()) {
            // The operator's credentials have different privileges from the sink's, so validation would report problems
            // that the sink doesn't have.
            file.skipped("the server", "with --command-config, the credentials may not be the sink's");
        } else if (writesToServer(file) && validatesOnServer(file)) {
            file.problems(/* withServers= */ true).forEach((option, problem) -> {
                if (isInconclusive(option, problem, hiddenByConnect) && !problems.containsKey(option)) {
                    file.cluster().report().warn("the server can't be checked from this machine: " + problem.message());
                } else {
                    problems.put(option, problem);
                }
            });
        }
        List<String> messages = new ArrayList<>(
                problems.values().stream().map(Sink.Problem::message).toList());
        if (problems.isEmpty() && !writesToServer(file) && validatesOnServer(file)) {
            messages.addAll(file.check("the stored options", () -> changedOptions(file), List.of()));
        }
        return messages;
    }

    /** The rest of an HTTP or SMTP sink's validation would contact its endpoint. */
    private static List<String> changedOptions(Sink file) {
        return file.storedOptions().stream()
                .flatMap(options -> options.problems(file.changedOptions()).values().stream())
                .map(file.secrets()::mask)
                .toList();
    }

    private static boolean isInconclusive(String option, Sink.Problem problem, Set<String> hiddenByConnect) {
        boolean isAccess = option.matches(ACCESS) && !option.equals(ServerCheck.ENABLED);
        return isAccess ? !hiddenByConnect.contains(option) : problem.mayBeTemporary();
    }

    /**
     * Only a database or a search cluster is asked, so that a preview never contacts the endpoint of requests or
     * emails.
     */
    private static boolean writesToServer(Sink file) {
        ConnectorKind kind = file.connector().kind();
        return kind == ConnectorKind.JDBC_SINK || kind == ConnectorKind.ELASTICSEARCH_SINK;
    }

    private static boolean validatesOnServer(Sink file) {
        return !file.option(ServerCheck.ENABLED).equalsIgnoreCase("false");
    }
}
