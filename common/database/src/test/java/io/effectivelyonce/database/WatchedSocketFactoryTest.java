package io.effectivelyonce.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class WatchedSocketFactoryTest {
    @Test
    void closesSocketThatCannotConnect() throws IOException {
        try (Socket socket = new WatchedSocketFactory().createSocket()) {
            assertThatThrownBy(() -> socket.connect(InetSocketAddress.createUnresolved("database.invalid", 3306)))
                    .isInstanceOf(UnknownHostException.class);
            assertThat(socket.isClosed()).isTrue();
        }
    }
}
