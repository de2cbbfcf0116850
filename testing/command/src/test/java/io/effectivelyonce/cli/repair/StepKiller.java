package io.effectivelyonce.cli.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.SocketFactory;

/**
 * Stands between a command and its servers, and kills it after each step that no earlier run has taken, before it gets
 * the answer. A step is an HTTP request that changes something, or a new state of the database. So a run starts from
 * every state that a kill can leave.
 */
final class StepKiller implements AutoCloseable {
    private static final Pattern CHANGE = Pattern.compile("(PUT|POST|PATCH|DELETE) /(?!\\S*_(bulk|refresh))[^ ?]*");

    private final SecuredStack stack;
    private final List<TcpProxy> proxies = new ArrayList<>();
    private final Set<String> steps = new LinkedHashSet<>();
    private final String connect;
    private Callable<String> state = () -> "";
    private Process running;

    StepKiller(SecuredStack stack) {
        this.stack = stack;
        this.connect = http(stack.trust.getSocketFactory(), stack.connectUrl());
    }

    String searchUrl() {
        return http(SocketFactory.getDefault(), stack.servers.elasticsearch().url());
    }

    String databaseUrl(Callable<String> stateOfDatabase) {
        state = stateOfDatabase;
        return "jdbc:postgresql://"
                + address(new TcpProxy(stack.servers.postgres().port(), client -> new TcpProxy.Filter() {
                    @Override
                    public boolean passesAnswer(byte[] bytes, int length) throws IOException {
                        killIfNew(stateOfDatabase);
                        return true;
                    }
                }))
                + "/command";
    }

    /**
     * Runs the command from the archive until it ends by itself, which it must do with success. Returns the steps after
     * which it was killed.
     */
    List<String> finish(String line, Consumer<Set<String>> beforeEachRun) throws Exception {
        steps.clear();
        steps.add(state.call());
        Path output = Path.of(stack.file(""));
        ProcessBuilder command = stack.unpacked(line + " --connect " + connect)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        int before;
        int exitCode;
        do {
            beforeEachRun.accept(steps);
            before = steps.size();
            exitCode = run(command);
        } while (steps.size() > before);
        assertThat(exitCode).as("after %s: %s", steps, Files.readString(output)).isZero();
        return steps.stream().skip(1).map(step -> step.replaceFirst("\n.*", "")).toList();
    }

    private int run(ProcessBuilder command) throws Exception {
        Process process = command.start();
        watch(process);
        try {
            return process.onExit()
                    .get(AbstractCommandIT.LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .exitValue();
        } finally {
            process.destroyForcibly();
            watch(null);
        }
    }

    private synchronized void watch(Process process) {
        running = process;
    }

    private synchronized void killIfNew(Callable<String> step) throws IOException {
        try {
            if (running != null && steps.add(step.call())) {
                running.destroyForcibly().waitFor();
            }
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private String http(SocketFactory sockets, String url) {
        return "http://"
                + address(TcpProxy.through(sockets, URI.create(url).getPort(), client -> new TcpProxy.Filter() {
                    private volatile String change;

                    @Override
                    public boolean passesRequest(byte[] bytes, int length) {
                        Matcher request = CHANGE.matcher(new String(bytes, 0, length, UTF_8));
                        if (request.lookingAt()) {
                            change = request.group();
                        }
                        return true;
                    }

                    @Override
                    public boolean passesAnswer(byte[] bytes, int length) throws IOException {
                        String answered = change;
                        change = null;
                        if (answered != null) {
                            // A command can move the offsets both before and after it writes.
                            killIfNew(() -> answered.startsWith("PATCH") ? answered + "\n" + state.call() : answered);
                        }
                        return true;
                    }
                }));
    }

    private String address(TcpProxy proxy) {
        proxies.add(proxy);
        return "127.0.0.1:" + proxy.port();
    }

    @Override
    public void close() {
        proxies.forEach(TcpProxy::close);
    }
}
