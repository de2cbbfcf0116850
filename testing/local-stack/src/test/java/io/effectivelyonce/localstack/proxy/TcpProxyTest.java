package io.effectivelyonce.localstack.proxy;

import static io.effectivelyonce.localstack.proxy.EchoServer.ask;
import static io.effectivelyonce.localstack.proxy.EchoServer.connect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The proxies that pass bytes on, before a server that answers with what it was sent. */
class TcpProxyTest {
    private EchoServer server;

    @BeforeEach
    void start() throws IOException {
        server = new EchoServer();
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    /** Whether the connection has ended, in order or not. */
    private static boolean isBroken(Socket client) throws IOException {
        try {
            return ask(client, "again").isEmpty();
        } catch (SocketException e) {
            return true;
        }
    }

    @Test
    void itPassesOnWhatBothSidesSend() throws IOException {
        try (TcpProxy proxy = new TcpProxy(server.port());
                Socket client = connect(proxy.port())) {
            assertThat(ask(client, "one")).isEqualTo("one");
            assertThat(ask(client, "two")).isEqualTo("two");
        }
    }

    @Test
    void aCutEndsConnectionsAndAcceptsNewOnes() throws IOException {
        try (TcpProxy proxy = new TcpProxy(server.port());
                Socket client = connect(proxy.port())) {
            ask(client, "one");
            proxy.cut();
            assertThat(isBroken(client)).isTrue();
            try (Socket next = connect(proxy.port())) {
                assertThat(ask(next, "two")).isEqualTo("two");
            }
        }
    }

    @Test
    void refusesConnectionsWhileDisconnected() throws IOException {
        try (TcpProxy proxy = new TcpProxy(server.port());
                Socket client = connect(proxy.port())) {
            ask(client, "one");
            proxy.disconnect();
            assertThat(isBroken(client)).isTrue();
            assertThatThrownBy(() -> connect(proxy.port())).isInstanceOf(ConnectException.class);
            proxy.restore();
            try (Socket next = connect(proxy.port())) {
                assertThat(ask(next, "two")).isEqualTo("two");
            }
        }
    }

    @Test
    void itCanLeadToAnotherServer() throws IOException {
        try (EchoServer other = new EchoServer();
                TcpProxy proxy = new TcpProxy(server.port())) {
            proxy.leadTo(other.port());
            try (Socket client = connect(proxy.port())) {
                ask(client, "one");
            }
            assertThat(other.received()).containsExactly("one");
            assertThat(server.received()).isEmpty();
        }
    }

    @Test
    void aDelayHoldsBackBothDirections() throws IOException {
        try (TcpProxy proxy = new TcpProxy(server.port()).delay(Duration.ofMillis(100));
                Socket client = connect(proxy.port())) {
            long began = System.nanoTime();
            assertThat(ask(client, "one")).isEqualTo("one");
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofMillis(200));
        }
    }

    @Test
    void aLostAnswerMeansThatTheRequestWasCarriedOut() throws IOException {
        try (LossyProxy proxy = new LossyProxy("http://127.0.0.1:" + server.port(), () -> true);
                Socket client = connect(Integer.parseInt(proxy.url().replaceAll(".*:", "")))) {
            assertThat(isBroken(client)).isTrue();
            assertThat(server.received()).containsExactly("again");
            assertThat(proxy.lost()).isEqualTo(1);
        }
    }

    @Test
    void crashesAtChosenStep() throws IOException {
        for (int point = 0; point < 4; point++) {
            server.received().clear();
            try (CrashPointProxy proxy = new CrashPointProxy(server.port(), "begin", point);
                    Socket client = connect(proxy.port())) {
                assertThat(ask(client, "before")).isEqualTo("before");
                if (point >= 2) {
                    assertThat(ask(client, "begin")).isEqualTo("begin");
                }
                assertThat(proxy.crashed()).isFalse();
                client.getOutputStream().write("begin".getBytes(StandardCharsets.UTF_8));
                assertThat(endsWithoutAnswer(client)).isTrue();
                assertThat(proxy.crashed()).isTrue();
                assertThat(proxy.points()).isEqualTo(point + 1);
                // a request that is stopped never reaches the server; one whose answer is stopped has
                assertThat(server.received()).hasSize(1 + (point + 1) / 2);
                assertThatThrownBy(() -> connect(proxy.port())).isInstanceOf(ConnectException.class);
            }
        }
    }

    private static boolean endsWithoutAnswer(Socket client) throws IOException {
        try {
            return client.getInputStream().read() < 0;
        } catch (SocketException e) {
            return true;
        }
    }

    @Test
    void theAnswerToACommitIsLostAfterTheServerHasReceivedIt() throws Exception {
        try (RecordingProxy proxy = new RecordingProxy(server.port());
                LostCommitProxy losing = new LostCommitProxy(proxy.port(), () -> true);
                Socket client = connect(losing.port())) {
            assertThat(ask(client, "insert into claims")).isNotEmpty();
            client.getOutputStream().write("COMMIT\0".getBytes(StandardCharsets.UTF_8));
            assertThat(endsWithoutAnswer(client)).isTrue();
            assertThat(losing.lost()).isEqualTo(1);
            assertThat(proxy.sent()).containsExactly("insert into claims", "COMMIT\0");
        }
    }

    @Test
    void aClientNamesItsServerWithConnect() throws IOException {
        String connect = "CONNECT 127.0.0.1:" + server.port() + " HTTP/1.1";
        try (HttpConnectProxy proxy = new HttpConnectProxy();
                Socket client = connect(proxy.port())) {
            assertThat(ask(client, connect + "\r\n\r\n")).startsWith("HTTP/1.1 200");
            assertThat(ask(client, "one")).isEqualTo("one");
            assertThat(proxy.asked()).containsExactly(connect);
            assertThat(proxy.sent()).isEqualTo(3);
        }
    }
}
