package io.effectivelyonce.source;

import static io.effectivelyonce.sink.testing.Waiting.await;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Sampled(repeatsPostgres = true)
class MariaDbSourceIT extends AbstractMySqlSourceIT {
    @RegisterExtension
    static final MySqlExtension server = server(MySqlVersion.MARIADB);

    MariaDbSourceIT() {
        super(server);
    }

    /** An exception would end the thread that keeps the age of a paused task's oldest row up to date. */
    @Test
    void watcherSurvivesWiderColumn() {
        server.run(
                "alter table outbox_event add extra int; insert into outbox_event (created_at) values (now() - interval 1 day)");
        try (SourceHarness paused = start()) {
            await().until(() -> paused.metric("oldest-unpublished-age-ms")
                    > Duration.ofHours(12).toMillis());
            server.run("alter table outbox_event modify extra bigint;"
                    + " update outbox_event set extra = 5000000000, created_at = now() - interval 3 day");

            await().until(() -> paused.metric("oldest-unpublished-age-ms")
                    > Duration.ofDays(2).toMillis());
        }
    }
}
