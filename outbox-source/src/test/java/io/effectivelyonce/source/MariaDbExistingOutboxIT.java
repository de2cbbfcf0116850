package io.effectivelyonce.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Sampled(repeatsPostgres = true)
class MariaDbExistingOutboxIT extends AbstractMySqlExistingOutboxIT {
    @RegisterExtension
    static final MySqlExtension server = new MySqlExtension(MySqlVersion.MARIADB);

    MariaDbExistingOutboxIT() {
        super(server);
    }

    @Test
    void recognisesSequence() {
        run("""
                create sequence numbers;
                create table outbox_event (id bigint primary key default next value for numbers, published_at {time})""");

        assertThat(notes("order.column", "id", "transforms.outbox.type", ROUTER))
                .noneMatch(note -> note.contains("out of order"))
                .anyMatch(note -> note.contains("are reused"));
    }
}
