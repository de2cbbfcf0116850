package io.effectivelyonce.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.ShippedModules;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.connect.WorkerSettings;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.elasticsearch.ElasticsearchVersion;
import io.effectivelyonce.localstack.server.ManagedServer;
import io.effectivelyonce.localstack.server.TestCertificates;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;

/**
 * The servers of all tests: workers behind TLS and passwords, and a broker with a listener for TLS and SASL. On that
 * listener the broker denies whatever no ACL allows; its plain listener allows everything.
 */
public final class SecuredStack implements AutoCloseable {
    public static final String USER = "operator";
    public static final String PASSWORD = "kept-in-a-file";
    /**
     * A short process gains nothing from a second compiler, more compiler threads, or collections of its classes.
     * Verifying the classes would take a large part of its time.
     */
    public static final String SHORT_LIVED =
            "-XX:TieredStopAtLevel=1 -XX:-UseDynamicNumberOfCompilerThreads -XX:MetaspaceSize=256m"
                    + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

    public static final Path ROOT = Path.of(System.getProperty("project.root"));

    private static final Set<String> STARTED_TESTS = new HashSet<>();

    public final LocalStack servers;
    public final Database database;
    public final Admin admin;
    public final KafkaProducer<String, String> producer;
    private final Path folder = Files.createTempDirectory("effectively-once");
    private final Map<String, String> worker = new HashMap<>();
    public final SSLContext trust = SSLContext.getInstance("TLS");
    public final TestCertificates certificates = new TestCertificates(folder);
    private final Path secrets = folder.resolve("secrets.properties");
    private final Path trustStore = folder.resolve("trust.jks");
    private final Path cliHome = Files.createDirectory(folder.resolve("cli"));
    private String javaOptions;
    private int asked;
    private WorkerSettings otherCluster;

    /**
     * Returns the servers of this JVM. They belong to the launcher's session, because with several JVMs the root
     * context ends after each class. Failed tests are repeated on new servers, which have nothing of the first attempt.
     */
    public static SecuredStack sharedBy(ExtensionContext context) {
        boolean isRepeat = !STARTED_TESTS.add(context.getUniqueId());
        return context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.create(SecuredStack.class, isRepeat))
                .computeIfAbsent(SecuredStack.class);
    }

    SecuredStack() throws Exception {
        Path keys = certificates.signed("server", "ip:127.0.0.1");
        worker.put("config.providers", "file");
        worker.put("config.providers.file.class", "org.apache.kafka.common.config.provider.FileConfigProvider");
        worker.put(
                "rest.extension.classes",
                "org.apache.kafka.connect.rest.basic.auth.extension.BasicAuthSecurityRestExtension");
        worker.put("listeners.https.ssl.keystore.location", keys.toString());
        writeTrustStore();
        worker.put("listeners.https.ssl.truststore.location", trustStore.toString());
        List.of("keystore", "key", "truststore")
                .forEach(name -> worker.put("listeners.https.ssl." + name + ".password", TestCertificates.PASSWORD));
        List.of("key", "header")
                .forEach(part -> worker.put(part + ".converter", "org.apache.kafka.connect.storage.StringConverter"));
        worker.put("value.converter", "org.apache.kafka.connect.json.JsonConverter");
        worker.put("value.converter.schemas.enable", "false");
        worker.put("offset.flush.interval.ms", "200");
        List.of("", "consumer.").forEach(client -> worker.put(client + "session.timeout.ms", "30000"));
        // A task that stops waits for its last fetch.
        worker.put("consumer.fetch.max.wait.ms", "100");
        Consumer<WorkerSettings> settings = workerSettings();
        servers = LocalStack.in(Files.createTempDirectory(ROOT.resolve("testing/command/target"), "stack"))
                // Syncs cost time, and protect only against a crash of the machine.
                .postgres(postgres -> postgres.set("fsync", "off"))
                .kafka(broker -> broker.sasl(keys, USER, PASSWORD)
                        .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        // A test of compaction would wait 15 seconds for the cleaner.
                        .set("log.cleaner.backoff.ms", 500)
                        .set("super.users", "User:ANONYMOUS"))
                // the newer servers of the tests lack the module for _reindex
                .elasticsearch(node -> node.line(ElasticsearchVersion.ELASTICSEARCH_7))
                .connect(settings)
                .connect(settings.andThen(second -> second.later().set("heartbeat.interval.ms", 200)))
                .connect(third -> otherCluster = third.later())
                .start();
        database = servers.postgres().database("command");
        admin = servers.kafka().admin();
        allowEverything(USER);
        Files.writeString(secrets, "database=" + servers.postgres().password() + "\ntoken=" + PASSWORD);
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers.kafka().bootstrapServers()),
                new StringSerializer(),
                new StringSerializer());
        Process tar = new ProcessBuilder("tar", "xzf", archive("cli", ".tar.gz").toString(), "--strip-components=1")
                .directory(cliHome.toFile())
                .start();
        assertThat(tar.waitFor()).isZero();
    }

    /** Uses ACLs and not {@code super.users}, so that a test can still deny something. */
    private void allowEverything(String user) throws Exception {
        AccessControlEntry all = new AccessControlEntry("User:" + user, "*", AclOperation.ALL, AclPermissionType.ALLOW);
        List<AclBinding> acls = Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                .map(type -> new AclBinding(new ResourcePattern(type, "*", PatternType.LITERAL), all))
                .toList();
        admin.createAcls(acls).all().get();
        await().atMost(AbstractCommandIT.LIMIT)
                .until(() ->
                        admin.describeAcls(AclBindingFilter.ANY).values().get().containsAll(acls));
    }

    /** Starts a worker with the plugins and these settings, for a Connect cluster of its own. The caller ends it. */
    public ConnectWorker startOtherCluster(Consumer<WorkerSettings> settings) {
        installPlugins(otherCluster);
        settings.accept(otherCluster);
        ConnectWorker other = servers.workers().get(2);
        other.start();
        return other;
    }

    /** The settings of a client for the broker's listener with TLS and SASL, without a login. */
    public Map<String, String> securedListener() {
        return Map.of(
                "bootstrap.servers",
                servers.kafka().saslServers(),
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.location",
                trustStore.toString(),
                "ssl.truststore.password",
                TestCertificates.PASSWORD);
    }

    /** Each command reads this store, and opening one in the format PKCS12 would take longer than most commands. */
    private void writeTrustStore() throws IOException, GeneralSecurityException {
        KeyStore original = TestCertificates.load(certificates.trustStore());
        KeyStore copy = KeyStore.getInstance("JKS");
        copy.load(null, null);
        copy.setCertificateEntry(
                "authority", original.getCertificate(original.aliases().nextElement()));
        try (OutputStream out = Files.newOutputStream(trustStore)) {
            copy.store(out, TestCertificates.PASSWORD.toCharArray());
        }
    }

    private Consumer<WorkerSettings> workerSettings() throws IOException, GeneralSecurityException {
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(TestCertificates.load(certificates.trustStore()));
        trust.init(null, managers.getTrustManagers(), null);
        String jaas = file(Files.readString(ROOT.resolve("connect-configs/rest-jaas.conf"))
                .replace("/etc/kafka-connect/secrets/rest-users.properties", file(USER + "=" + PASSWORD)));
        return settings -> {
            settings.part("worker-secured")
                    .debeziumPostgres()
                    .plugin("mirror-maker")
                    .properties(worker)
                    .andJvm("-Djava.security.auth.login.config=" + jaas)
                    .secured(trust, USER, PASSWORD);
            installPlugins(settings);
        };
    }

    private static void installPlugins(WorkerSettings settings) {
        ShippedModules.plugins().forEach(module -> settings.plugin(archive(module, ".zip")));
    }

    public static Path archive(String module, String suffix) {
        return ROOT.resolve(
                module + "/target/effectivelyonce-" + module + "-" + System.getProperty("project.version") + suffix);
    }

    public String secret(String name) {
        return "${file:" + secrets + ":" + name + "}";
    }

    /** The path of a new file. */
    public String file(String content) {
        try {
            return Files.writeString(Files.createTempFile(folder, "input", ".json"), content)
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String file(Map<String, String> properties) {
        return file(properties.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n")));
    }

    /** The path of the worker's properties with the broker's plain listener. */
    public String plainWorkerConfig() {
        return file(workerProperties(servers.kafka().bootstrapServers()));
    }

    /** The path of the worker's properties with the broker's listener for TLS and SASL. */
    public String securedWorkerConfig() {
        return securedWorkerConfig(secret("token"));
    }

    public String securedWorkerConfig(String kafkaPassword) {
        Map<String, String> all = workerProperties(servers.kafka().saslServers());
        all.putAll(securedListener());
        all.put("sasl.mechanism", "PLAIN");
        all.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + USER + "\" password=\""
                        + kafkaPassword + "\";");
        return file(all);
    }

    private Map<String, String> workerProperties(String brokers) {
        Map<String, String> all = new HashMap<>(worker);
        all.put("bootstrap.servers", brokers);
        all.put(
                "plugin.path",
                ROOT.resolve("testing/local-stack/parts/debezium-postgres/target")
                        .toString());
        all.put("config.storage.topic", "connect-configs");
        return all;
    }

    /** Runs a command in this JVM, which saves seconds. */
    public Run run(String line, String workerConfig) {
        return logged(line, Run.of(arguments(line, workerConfig).toArray(String[]::new)));
    }

    /** From now on, commands ask a worker that is not the leader. */
    void startSecondWorker() {
        if (asked == 0) {
            servers.workers().get(1).start();
            asked = 1;
        }
    }

    public String connectUrl() {
        return servers.workers().get(asked).url();
    }

    /** The folder into which the CLI's archive was unpacked. */
    public Path cliHome() {
        return cliHome;
    }

    /** A process of the CLI's script. */
    public ProcessBuilder unpacked(String line) {
        return unpacked(line, plainWorkerConfig(), javaOptions());
    }

    private ProcessBuilder unpacked(String line, String workerConfig, String options) {
        List<String> command = arguments(line, workerConfig);
        command.add(0, cliHome.resolve("bin/effectively-once").toString());
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().keySet().retainAll(Set.of("PATH", "JAVA_HOME"));
        builder.environment().put("JAVA_OPTS", options);
        return builder;
    }

    /**
     * The JVM options for processes of the CLI. The first call runs one command to archive its loaded classes (class
     * data sharing), with which each later process takes half the processor time. If the JVM writes no archive, the
     * processes only start more slowly.
     */
    public String javaOptions() {
        if (javaOptions == null) {
            Path classes = folder.resolve("classes.jsa");
            servers.kafka().createTopic("classes", 1);
            String sink =
                    file("""
                    {"name": "classes", "connector.class": "DedupeJdbcSink", "topics": "classes",
                     "consumer.override.isolation.level": "read_committed", "event.id.from": "key",
                     "key.converter": "StringConverter", "value.converter": "ExactJsonConverter",
                     "connection.url": "%s", "connection.user": "%s", "connection.password": "%s",
                     "dedupe.consumer": "classes", "statements": "none", "statements.none.sql": "select 1"}""".formatted(database.jdbcUrl(), servers.postgres().user(), secret("database")));
            producer.send(new ProducerRecord<>("classes", 0, 0L, "key", "{}")).isDone();
            producer.flush();
            run(
                    "status",
                    unpacked(
                            "status " + sink,
                            securedWorkerConfig(),
                            SHORT_LIVED + " -Xlog:disable -XX:ArchiveClassesAtExit=" + classes));
            // With such an archive, Java 25 logs errors about the script's option for native access, but goes on.
            javaOptions =
                    SHORT_LIVED + (Files.exists(classes) ? " -Xlog:disable -XX:SharedArchiveFile=" + classes : "");
        }
        return javaOptions;
    }

    /** Runs a process of the CLI's script, which reaches the broker with TLS and SASL. */
    public Run runUnpacked(String line) {
        return run(line, unpacked(line, securedWorkerConfig(), javaOptions()));
    }

    /** Does the same with no JVM option but these, so it verifies the classes and writes no archive of them first. */
    public Run runWithOptions(String line, String options) {
        return run(line, unpacked(line, securedWorkerConfig(), options));
    }

    private Run run(String line, ProcessBuilder command) {
        try {
            Path err = Path.of(file(""));
            Process process = command.redirectError(err.toFile()).start();
            String out = new String(process.getInputStream().readAllBytes(), UTF_8);
            return logged(line, new Run(process.onExit().join().exitValue(), out, Files.readString(err)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Run logged(String line, Run run) {
        System.out.println("$ " + line + "\n" + run.out() + run.err());
        return run.hides(PASSWORD, TestCertificates.PASSWORD, "\tat ");
    }

    private List<String> arguments(String line, String workerConfig) {
        List<String> arguments = new ArrayList<>(List.of(line.split(" ")));
        Map.of(
                        "--connect",
                        connectUrl(),
                        "--user",
                        USER,
                        "--password-file",
                        file(PASSWORD + "\n"),
                        "--worker-config",
                        workerConfig)
                .forEach((option, value) -> {
                    if (!arguments.contains(option)) {
                        arguments.add(option + "=" + value);
                    }
                });
        return arguments;
    }

    @Override
    public void close() throws IOException {
        producer.close();
        admin.close();
        servers.servers().forEach(ManagedServer::kill);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
