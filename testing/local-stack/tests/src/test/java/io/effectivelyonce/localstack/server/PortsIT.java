package io.effectivelyonce.localstack.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PortsIT {
    /** Takes a port as a module's tests do, and keeps it until its input ends. */
    static final class OtherJvm {
        private OtherJvm() {}

        public static void main(String[] arguments) throws IOException {
            System.out.println(Ports.free());
            System.in.read();
        }
    }

    @Test
    void reservesPortsAcrossJvms() throws Exception {
        Process other = new ProcessBuilder(List.of(
                        Jdk.current().program("java"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherJvm.class.getName()))
                .start();
        try (BufferedReader out = other.inputReader()) {
            int port = Integer.parseInt(out.readLine());
            assertThat(Ports.take(port)).isFalse();

            other.destroyForcibly().waitFor();
            assertThat(Ports.take(port)).isTrue();
            Ports.giveBack(port);
        }
    }
}
