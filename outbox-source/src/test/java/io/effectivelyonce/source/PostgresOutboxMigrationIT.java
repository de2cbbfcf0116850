package io.effectivelyonce.source;

import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.localstack.postgres.PgBouncerServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Sampled
class PostgresOutboxMigrationIT extends AbstractOutboxMigrationIT {
    private static final String MIGRATIONS = """
            int          | alter table outbox_event alter extra type bigint       | 5000000000
            smallint     | alter table outbox_event alter extra type int          | 7
            real         | alter table outbox_event alter extra type numeric      | 123456.78
            date         | alter table outbox_event alter extra type timestamp    | '2026-01-02 14:30'
            timestamp(3) | alter table outbox_event alter extra type timestamp(6) | '2026-01-02 14:30:00.123456'
            timestamp    | alter table outbox_event alter extra type timestamptz  | '2026-01-02 14:30+01'
            text         | alter table outbox_event alter extra type jsonb using extra::jsonb | '[1]'
            text         | alter table outbox_event alter extra type bytea using extra::bytea | 'a'
            int not null | alter table outbox_event alter extra drop not null     | 7
            int          | alter table outbox_event alter id type bigint          | 7
            int          | alter table outbox_event add tenant text default 'a'   | 7
            int, old int | alter table outbox_event drop old                      | 7
            int, old int | alter table outbox_event rename old to renamed         | 7
            int          | alter table outbox_event rename to retired; \
                           create table outbox_event (tenant text default 'a', like retired including all) | 7
            """;

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    PostgresOutboxMigrationIT() {
        super(postgres);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = MIGRATIONS)
    void followsMigration(String type, String migration, String value) throws Exception {
        assertSameAsFreshTask(postgres.url(), type, migration, value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = MIGRATIONS)
    void followsMigrationBehindPooler(String type, String migration, String value, @TempDir Path folder)
            throws Exception {
        Prerequisites.require(PgBouncerServer.isAvailable(), "PgBouncer could not be installed with Debian's tools");
        try (PgBouncerServer pooler =
                PgBouncerServer.before(postgres.server(), folder, "transaction").orElseThrow()) {
            assertSameAsFreshTask(url(pooler.port()), type, migration, value);
        }
    }

    @Test
    void usesWiderKey() throws Exception {
        assertUsesWiderKey("drop constraint outbox_event_pkey");
    }
}
