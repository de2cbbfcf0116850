package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.SourceDatabase;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.kafka.KafkaAdmin;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.core.config.RawOptions;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Extracts the hosts and ports of the servers in a connector's configuration, and tests whether they accept a TCP
 * connection.
 */
final class ConnectorServers {
    private static final String SMTP_HOST = "smtp.host";
    private static final String[] URL_OPTIONS = {"http.api.url", SMTP_HOST, "connection.url", "delivery.connection.url"
    };
    private static final List<String> PROXY_OPTIONS = List.of("proxy.host", "http.proxy.host");
    /**
     * Finds each URL of a comma-separated list. Group 1 is the scheme, such as {@code jdbc:postgresql}, and group 2 is
     * the hosts with their ports, such as {@code a:5432,b}. Any credentials before them are excluded.
     */
    private static final Pattern AUTHORITY =
            Pattern.compile("(?:^|,)\\s*([a-z:-]+)://(?:[^/?#]*@)?((?:[^/?#,]|,(?![^/]*://))+)");

    private static final Pattern HOST = Pattern.compile("([\\w.-]+|\\[[\\w:.%]+])(?::\\d{1,5})?");
    private static final Map<String, Integer> PORTS =
            Map.of("http", 80, "https", 443, "postgresql", 5432, "mysql", 3306, "mariadb", 3306);
    private static final int CONNECT_MS = 1_000;

    /** The connector's options, in which a separate host and port have been joined into a URL. */
    private final Map<String, String> config;

    private final WorkerConfig worker;
    private final Report report;

    ConnectorServers(Connector connector, WorkerConfig worker, Report report) {
        this.config = new HashMap<>(connector.config());
        this.worker = worker;
        this.report = report;
        // Debezium's configuration has a host and a port instead of a URL.
        SourceDatabase.login(connector, worker).ifPresent(login -> config.putIfAbsent("connection.url", login.url()));
        // So has the SMTP sink's.
        config.putIfAbsent("smtp.port", ConnectorKind.SMTP_SINK.defaultOf("smtp.port"));
        String smtpPort = config.get("smtp.port").strip();
        config.computeIfPresent(SMTP_HOST, (option, host) -> "smtp://" + host.strip() + ":" + smtpPort);
    }

    /** Returns the name of the connector's main server, which is the first one that {@link #URL_OPTIONS} lists. */
    String targetName() {
        return Stream.of(URL_OPTIONS)
                .filter(config::containsKey)
                .findFirst()
                .map(this::name)
                .orElse("");
    }

    /** Returns the names of all servers that {@link #URL_OPTIONS} lists, as alternatives. */
    String names() {
        return Stream.of(URL_OPTIONS)
                .filter(option -> !RawOptions.text(config, option).isEmpty())
                .map(this::name)
                .collect(Collectors.joining(" or "));
    }

    /** Returns the name of the server with a sink's tables or indices, which for requests is the delivery table's. */
    String storeName() {
        return name(storeOption());
    }

    /** Returns that name if the server accepts no connection from this machine. */
    Optional<String> unreachableStore() {
        return unreachable(storeOption());
    }

    private String storeOption() {
        return config.containsKey("delivery.connection.url") ? "delivery.connection.url" : "connection.url";
    }

    /** Returns the name of the first server that accepts no connection from this machine. */
    Optional<String> unreachable() {
        return unreachable(URL_OPTIONS);
    }

    Optional<String> unreachable(String... urlOptions) {
        return Stream.of(urlOptions)
                .filter(option -> !addresses(option).isEmpty() && !usesProxy(option))
                .filter(option -> !KafkaAdmin.anyListens(addresses(option), CONNECT_MS))
                .findFirst()
                .map(this::name);
    }

    /** A direct connection says nothing about a server that the connector reaches through a proxy. */
    private boolean usesProxy(String option) {
        Matcher url = AUTHORITY.matcher(url(option));
        if (!url.find() || !url.group(1).startsWith("http")) {
            return false;
        }
        if (PROXY_OPTIONS.stream()
                .anyMatch(proxy -> !RawOptions.text(config, proxy).isEmpty())) {
            return true;
        }
        String server = url.group(1) + "://" + addresses(option).split(",", 2)[0];
        try {
            ProxySelector ofJvm = ProxySelector.getDefault();
            return ofJvm != null
                    && ofJvm.select(URI.create(server)).stream().anyMatch(proxy -> proxy.type() == Proxy.Type.HTTP);
        } catch (IllegalArgumentException invalidAddress) {
            return false;
        }
    }

    /** If a whole URL comes from a config provider, even its host may be a secret, so only the option is named. */
    private String name(String option) {
        boolean hidden =
                addresses(option).isEmpty() || config.get(option).strip().startsWith("${");
        return hidden ? "the host in " + option : addresses(option);
    }

    /**
     * Returns the URL's servers as in {@code a:5432, b:6432}. It is empty if this machine lacks a secret that the URL
     * refers to.
     */
    private String addresses(String option) {
        return AUTHORITY
                .matcher(url(option))
                .results()
                .flatMap(authority -> withPorts(authority.group(1), authority.group(2)))
                .collect(Collectors.joining(", "));
    }

    private String url(String option) {
        String subject = "the host in " + option + " of " + config.get("name");
        // The URL is empty if a reference in it can't be resolved here.
        return report.check(subject, () -> worker.resolve(option, RawOptions.text(config, option)), "");
    }

    private static Stream<String> withPorts(String scheme, String hosts) {
        // Any word of a scheme such as jdbc:aws-wrapper:postgresql can be the one with a known port.
        int defaultPort = Stream.of(scheme.split(":"))
                .map(word -> PORTS.getOrDefault(word, 0))
                .reduce(0, Math::max);
        return Stream.of(hosts.split(","))
                .filter(HOST.asMatchPredicate())
                .map(host -> host.matches(".*:\\d+") ? host : host + ":" + defaultPort);
    }
}
