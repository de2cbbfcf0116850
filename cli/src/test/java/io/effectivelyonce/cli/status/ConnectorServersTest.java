package io.effectivelyonce.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.output.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectorServersTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "jdbc:postgresql://a,b:6432/shop?password=PRIVATE | a:5432, b:6432",
                "jdbc:mariadb:sequential://[::1]/shop | [::1]:3306",
                "https://ann:PRIVATE@one:9200,https://two/PRIVATE | one:9200, two:443",
                "http://one/PRIVATE,http://two | one:80, two:80",
                "https://${tenant}.example.com/ | the host in connection.url",
                "${env:URL} | the host in connection.url"
            })
    void serversAreNamedByHostAndPortAlone(String url, String names) {
        Connector connector = new Connector(Map.of("connection.url", url), Optional.empty());

        assertThat(new ConnectorServers(
                                connector, new WorkerConfig(Optional.empty(), Map.of(), List.of()), Run.silentReport())
                        .targetName())
                .isEqualTo(names);
    }

    @Test
    void namesMailServerBeforeDeliveryTable() {
        Map<String, String> config =
                Map.of("smtp.host", "relay", "delivery.connection.url", "jdbc:postgresql://database/shop");
        WorkerConfig worker = new WorkerConfig(Optional.empty(), Map.of(), List.of());

        assertThat(new ConnectorServers(new Connector(config, Optional.empty()), worker, Run.silentReport())
                        .targetName())
                .isEqualTo("relay:587");
    }

    @ParameterizedTest
    @CsvSource({
        "connection.url, http, proxy.host, false",
        "http.api.url, https, http.proxy.host, false",
        "connection.url, http, name, true",
        "delivery.connection.url, jdbc:postgresql, http.proxy.host, true"
    })
    void probesOnlyServersWithoutProxy(String option, String scheme, String otherOption, boolean isProbed)
            throws IOException {
        // A socket that is bound but doesn't listen refuses connections.
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            Map<String, String> config =
                    Map.of(option, scheme + "://127.0.0.1:" + closed.getLocalPort() + "/", otherOption, "127.0.0.1");
            WorkerConfig worker = new WorkerConfig(Optional.empty(), Map.of(), List.of());
            ConnectorServers servers =
                    new ConnectorServers(new Connector(config, Optional.empty()), worker, Run.silentReport());

            assertThat(servers.unreachable().isPresent()).isEqualTo(isProbed);
        }
    }

    @Test
    void namesHostThatItCannotCheck() {
        Connector connector =
                new Connector(Map.of("name", "hook", "http.api.url", "${env:UNSEEN}/PRIVATE"), Optional.empty());
        WorkerConfig worker = new WorkerConfig(Optional.empty(), Map.of(), List.of());
        StringWriter printed = new StringWriter();
        Report report = new Report(new PrintWriter(printed), new PrintWriter(printed), false);
        report.nameSkippedChecks(true);

        assertThat(new ConnectorServers(connector, worker, report).unreachable())
                .isEmpty();
        assertThat(printed.toString())
                .contains("did not check the host in http.api.url of hook")
                .doesNotContain("PRIVATE");
    }
}
