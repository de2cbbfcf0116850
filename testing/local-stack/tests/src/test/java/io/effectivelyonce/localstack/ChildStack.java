package io.effectivelyonce.localstack;

import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.server.ManagedServer;
import io.effectivelyonce.localstack.server.ServerFailedException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Set;

/** The main class of a JVM that owns a stack and comes to its end in one of several ways. */
final class ChildStack {
    private ChildStack() {}

    /**
     * Arguments: the stack's folder, then any of the servers to start and {@code broken}, {@code returning},
     * {@code frozen}.
     */
    public static void main(String[] arguments) throws IOException {
        Set<String> wanted = Set.of(arguments);
        LocalStackBuilder plan = LocalStack.in(Path.of(arguments[0]));
        if (wanted.contains("postgres")) {
            plan.postgres();
        }
        if (wanted.contains("old-postgres")) {
            plan.postgres(settings -> settings.version("13.23"));
        }
        if (wanted.contains("mariadb")) {
            plan.mysql(MySqlVersion.MARIADB);
        }
        if (wanted.contains("elasticsearch")) {
            plan.elasticsearch();
        }
        if (wanted.contains("kafka")) {
            plan.kafka(settings -> settings.set("num.io.threads", wanted.contains("broken") ? "none" : "4"));
        }
        LocalStack stack;
        try {
            stack = plan.start();
        } catch (ServerFailedException e) {
            System.out.println("failed: " + e.getMessage());
            awaitEndOfInput();
            return;
        }
        if (wanted.contains("frozen")) {
            stack.servers().forEach(ManagedServer::freeze);
        }
        System.out.println("ready");
        if (!wanted.contains("returning")) {
            awaitEndOfInput();
        }
    }

    /** The test closes the pipe; so does its death. */
    private static void awaitEndOfInput() throws IOException {
        System.in.transferTo(OutputStream.nullOutputStream());
    }
}
