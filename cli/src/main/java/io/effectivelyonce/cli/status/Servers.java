package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.kafka.KafkaAdmin;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.core.config.OptionText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** The servers in a connector's configuration. */
final class Servers {
    private static final List<String> OPTIONS = List.of("http.api.url", "connection.url", "delivery.connection.url");
    private static final Pattern AUTHORITY =
            Pattern.compile("(?:^|,)\\s*([a-z:-]+)://(?:[^/?#]*@)?((?:[^/?#,]|,(?![^/]*://))+)");
    private static final Pattern HOST = Pattern.compile("([\\w.-]+|\\[[\\w:.%]+])(?::(\\d{1,5}))?");
    private static final Map<String, Integer> PORTS =
            Map.of("http", 80, "https", 443, "postgresql", 5432, "mysql", 3306, "mariadb", 3306);
    private static final int CONNECT_MS = 1_000;

    private record Address(String host, int port) {
        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    private final Map<String, String> config;
    private final WorkerConfig worker;

    Servers(Connector connector, WorkerConfig worker) {
        this.config = new HashMap<>(connector.config());
        this.worker = worker;
        if (config.containsKey("database.hostname")) {
            String scheme = connector.className().contains("Postgres") ? "postgresql://" : "mysql://";
            String port = config.containsKey("database.port") ? ":" + config.get("database.port") : "";
            config.put("connection.url", scheme + config.get("database.hostname") + port);
        }
    }

    /** The one to which the records go. */
    String targetName() {
        return OPTIONS.stream()
                .filter(config::containsKey)
                .limit(1)
                .map(this::name)
                .collect(Collectors.joining());
    }

    /** The first that takes no connection from this machine. */
    Optional<String> unreachable() {
        return OPTIONS.stream().flatMap(option -> unreachable(option).stream()).findFirst();
    }

    Optional<String> unreachable(String option) {
        List<Address> addresses = addresses(option);
        return addresses.isEmpty()
                        || addresses.stream().anyMatch(each -> KafkaAdmin.listens(each.host(), each.port(), CONNECT_MS))
                ? Optional.empty()
                : Optional.of(name(option));
    }

    /** A URL that comes whole from a config provider may be a secret, its host too. */
    private String name(String option) {
        List<Address> addresses = addresses(option);
        return addresses.isEmpty() || config.get(option).strip().startsWith("${")
                ? "the host in " + option
                : addresses.stream().map(Address::toString).collect(Collectors.joining(", "));
    }

    private List<Address> addresses(String option) {
        try {
            String url = worker.resolve(option, OptionText.text(config, option));
            List<Address> addresses = new ArrayList<>();
            AUTHORITY.matcher(url).results().forEach(found -> addresses.addAll(in(found.group(1), found.group(2))));
            return addresses;
        } catch (CommandException | KafkaException e) {
            return List.of(); // this machine lacks the connector's secrets
        }
    }

    private static List<Address> in(String scheme, String hosts) {
        int usual = Stream.of(scheme.split(":"))
                .map(word -> PORTS.getOrDefault(word, 0))
                .reduce(0, Math::max);
        return Stream.of(hosts.split(","))
                .map(HOST::matcher)
                .filter(Matcher::matches)
                .map(host ->
                        new Address(host.group(1), host.group(2) == null ? usual : Integer.parseInt(host.group(2))))
                .toList();
    }
}
