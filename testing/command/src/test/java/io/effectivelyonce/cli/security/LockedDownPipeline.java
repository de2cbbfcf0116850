package io.effectivelyonce.cli.security;

import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.cli.Service;
import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.connect.SampleConverters;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/**
 * The sample worker with outbox-source and the three sinks. The worker, each connector and two people have a SCRAM
 * login of their own, which is granted exactly what the manual's table says.
 */
final class LockedDownPipeline implements AutoCloseable {

    static final String SOURCE = "acl-source";
    static final String JDBC = "acl-jdbc";
    static final String SEARCH = "acl-search";
    static final String HTTP = "acl-http";
    static final String TOPIC = "acl.events";
    static final String QUARANTINE = "acl.quarantine";
    static final String LOOKS = "ann";
    static final String REPAIRS = "bob";

    /** This user may log in, and has no grant. */
    static final String STRANGER = "carl";

    private static final String WORKER = "acl-workers";
    private static final List<String> SINKS = List.of(JDBC, SEARCH, HTTP);

    final SecuredStack stack;
    final Service service = new Service(200);
    final ConnectWorker worker;
    private final Map<String, String> properties = new HashMap<>();

    LockedDownPipeline(SecuredStack stack) throws Exception {
        this.stack = stack;
        createUsers();
        grant();
        createTopics();
        stack.database.run("""
                create table acl_outbox (id uuid primary key default gen_random_uuid(), aggregatetype text default 'events',
                  aggregateid text, payload jsonb, seq bigserial, published_at timestamptz);
                create table acl_payments (amount int constraint small check (amount < 100))""");
        configureWorker();
        worker = stack.startOtherCluster(settings -> properties.forEach(settings.longTimeouts()::set));
    }

    private void createUsers() throws Exception {
        ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        List<UserScramCredentialAlteration> users = new ArrayList<>();
        for (String user : List.of(WORKER, SOURCE, JDBC, SEARCH, HTTP, LOOKS, REPAIRS, STRANGER)) {
            users.add(new UserScramCredentialUpsertion(user, scram, SecuredStack.PASSWORD));
        }
        stack.admin.alterUserScramCredentials(users).all().get();
    }

    private void grant() throws Exception {
        GrantsTable table = new GrantsTable();
        Map<String, String> names = new HashMap<>(Map.of("TOPIC", TOPIC, "SOURCE", SOURCE, "WORKERS", WORKER));
        names.putAll(Map.of("CONFIGS", "acl.config", "OFFSETS", "acl.offset", "STATUS", "acl.status"));
        Set<AclBinding> acls = new HashSet<>(table.of("Worker", WORKER, names));
        acls.addAll(table.of("Source", SOURCE, names));
        for (String sink : SINKS) {
            names.putAll(Map.of("SINK", sink, "QUEUE", queue(sink)));
            acls.addAll(table.of("Sink", sink, names));
            acls.addAll(table.of("Viewer", LOOKS, names));
            acls.addAll(table.of("Operator", REPAIRS, names));
        }
        names.put("TOPIC", QUARANTINE);
        acls.addAll(table.of("Source", SOURCE, names));
        acls.addAll(table.of("Viewer", LOOKS, names));
        stack.admin.createAcls(acls).all().get();
    }

    /** The broker applies its metadata in order, so it knows the users and their grants once these topics are ready. */
    private void createTopics() {
        stack.servers.kafka().createTopic(TOPIC, 1);
        stack.servers.kafka().createTopic(QUARANTINE, 1);
        SINKS.forEach(sink -> stack.servers.kafka().createTopic(queue(sink), 1, Map.of("retention.ms", "-1")));
        for (String kind : List.of("config", "offset", "status")) {
            stack.servers.kafka().createTopic("acl." + kind, 1, Map.of("cleanup.policy", "compact"));
            properties.put(kind + ".storage.topic", "acl." + kind);
        }
    }

    private void configureWorker() {
        Path samples = SecuredStack.ROOT.resolve("connect-configs");
        ConfigFiles.properties(samples.resolve("worker.properties")).forEach(properties::putIfAbsent);
        ConfigFiles.properties(samples.resolve("worker-transactions.properties"))
                .forEach(properties::putIfAbsent);
        properties.keySet().removeIf(key -> key.endsWith("timeout.ms") || key.equals("plugin.path"));
        String allowlist = "connector.client.config.override.allowlist";
        String allowed = ConfigFiles.properties(samples.resolve("worker-overrides.properties"))
                .get(allowlist);
        properties.put("connector.client.config.override.policy", "Allowlist");
        properties.put(allowlist, allowed + ",sasl.jaas.config");
        properties.put("group.id", WORKER);
        properties.put("offset.flush.interval.ms", "200");
        properties.put("consumer.fetch.max.wait.ms", "100");
        properties.put("config.providers", "file");
        properties.put("config.providers.file.class", FileConfigProvider.class.getName());
        for (String client : List.of("", "consumer.", "producer.", "admin.")) {
            login(WORKER, stack.secret("token")).forEach((key, value) -> properties.put(client + key, value));
        }
    }

    static String queue(String sink) {
        return sink + ".dead";
    }

    private Map<String, String> login(String user, String password) {
        Map<String, String> login = new HashMap<>(stack.securedListener());
        login.put("sasl.mechanism", "SCRAM-SHA-256");
        login.put("sasl.jaas.config", jaas(user, password));
        return login;
    }

    private static String jaas(String user, String password) {
        return "%s required username=\"%s\" password=\"%s\";"
                .formatted(ScramLoginModule.class.getName(), user, password);
    }

    /** Returns a connector's options, in which every password is a reference to the worker's file of secrets. */
    Map<String, String> config(String name) {
        Map<String, String> config = new HashMap<>(optionsOfPlugin(name));
        config.put("name", name);
        for (String client : List.of("consumer", "producer", "admin")) {
            config.put(client + ".override.sasl.jaas.config", jaas(name, stack.secret("token")));
        }
        if (!name.equals(SEARCH)) {
            String prefix = name.equals(HTTP) ? "delivery.connection." : "connection.";
            config.put(prefix + "url", stack.database.jdbcUrl());
            config.put(prefix + "user", stack.servers.postgres().user());
            config.put(prefix + "password", stack.secret("database"));
        }
        if (name.equals(SOURCE)) {
            config.put("transforms.outbox.behavior.on.invalid.row", "quarantine");
            config.put("transforms.outbox.quarantine.topic", QUARANTINE);
        }
        if (SINKS.contains(name)) {
            config.putAll(SampleConverters.addedTo(config));
            config.put("topics", TOPIC);
            config.put("accept.risks", "worker-isolation-level");
            config.put("errors.tolerance", "all");
            config.put("errors.deadletterqueue.topic.name", queue(name));
            config.put("errors.deadletterqueue.context.headers.enable", "true");
        }
        return config;
    }

    private Map<String, String> optionsOfPlugin(String name) {
        return switch (name) {
            case SOURCE ->
                Map.of(
                        "connector.class", "PollingOutboxSourceConnector",
                        "exactly.once.support", "required",
                        "errors.retry.timeout", "-1",
                        "table.name", "acl_outbox",
                        "order.column", "seq",
                        "value.converter", "org.apache.kafka.connect.storage.StringConverter",
                        "transforms", "outbox",
                        "transforms.outbox.type", "io.effectivelyonce.outbox.OutboxEventRouter",
                        "transforms.outbox.route.topic.replacement", "acl.$1");
            case JDBC ->
                Map.of(
                        "connector.class",
                        "DedupeJdbcSink",
                        "dedupe.consumer",
                        JDBC,
                        "dedupe.table.name",
                        "acl_claims",
                        "offsets.table.name",
                        "acl_offsets",
                        "preserve.key.order",
                        "false",
                        "statements",
                        "pay",
                        "statements.pay.sql",
                        "insert into acl_payments values (:amount)");
            case SEARCH ->
                Map.of(
                        "connector.class", "VersionedElasticsearchSinkConnector",
                        "connection.url", stack.servers.elasticsearch().url(),
                        "index.name.format", "acl",
                        "document.id.from", "key",
                        "version.from", "value.amount");
            default ->
                Map.of(
                        "connector.class", "IdempotentHttpSinkConnector",
                        "http.api.url", service.url(),
                        "delivery.table", "acl_deliveries",
                        "delivery.consumer", HTTP,
                        "behavior.on.unknown", "fail",
                        "event.id.from", "header.id",
                        "connection.validate", "false");
        };
    }

    /** Runs a command with the worker's properties and secrets. */
    Run onWorker(String line) {
        return run(line + " --worker-config " + stack.file(properties));
    }

    /** Does the same with the CLI's archive, in a process of its own. */
    Run unpackedOnWorker(String line) {
        return stack.runUnpacked(line + " --connect " + worker.url() + " --worker-config " + stack.file(properties));
    }

    /** Runs a command with a copy of the worker's properties, whose folder of secrets doesn't exist here. */
    Run withoutSecrets(String line) {
        Map<String, String> copy = new HashMap<>(properties);
        copy.put(
                "config.providers.file.param.allowed.paths",
                stack.cliHome().resolve("absent").toString());
        return run(line + " --worker-config " + stack.file(copy));
    }

    /** Runs a command with the address of Connect, and without any file of the worker. */
    Run run(String line) {
        return SecuredStack.logged(line, Run.of((line + " --connect " + worker.url()).split(" ")));
    }

    /** Returns the option that gives a command a person's Kafka login. */
    String as(String person) {
        return " --command-config " + stack.file(login(person, SecuredStack.PASSWORD));
    }

    @Override
    public void close() {
        worker.kill();
        service.close();
    }
}
