package io.effectivelyonce.delivery.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenHeadersTest {
    @ParameterizedTest
    @ValueSource(strings = {"Connection", "Content-Length", "Expect", "Host", "Transfer-Encoding", "Upgrade"})
    void refusesHeaderThatCannotBeSent(String name) {
        assertThatThrownBy(() -> TokenHeaders.parse(name + ":x", "|")).hasMessageContaining("has the header " + name);
    }

    /** The JDK reads its list of allowed headers only once, so the test needs a JVM of its own. */
    @Test
    void takesRestrictedHeaderThatTheJvmAllows() throws IOException {
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djdk.httpclient.allowRestrictedHeaders=host",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ParsesHost.class.getName())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(jvm.getInputStream().readAllBytes(), UTF_8)).contains("[Host=login.example.com]");
    }

    static final class ParsesHost {
        private ParsesHost() {}

        public static void main(String[] arguments) {
            System.out.println(TokenHeaders.parse("Host:login.example.com", "|"));
        }
    }
}
