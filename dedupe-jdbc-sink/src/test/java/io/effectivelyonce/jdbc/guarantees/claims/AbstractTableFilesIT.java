package io.effectivelyonce.jdbc.guarantees.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.TableFiles;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * The files of the claims and the offsets in connect-configs/tables. {@code DailyTableFilesIT} tests those of the daily
 * layout, and {@code AbstractVersionGuardIT} the one of the deleted rows.
 */
public abstract class AbstractTableFilesIT extends SuitePart {
    static final List<String> CLAIMS = List.of("claims", "claims-text", "claims-retention", "claims-retention-text");

    protected AbstractTableFilesIT(ServerUnderTest server) {
        super(server);
    }

    @ParameterizedTest
    @FieldSource("CLAIMS")
    void createsTablesOfFiles(String claims) throws IOException, SQLException {
        assertAppliesOnce(sinkFor(claims));

        try (Connection connection = db.connection()) {
            TableFiles.of(db.url(), claims, "offsets").assertSameAsTablesIn(connection);
        }
    }

    @ParameterizedTest
    @FieldSource("CLAIMS")
    void usesTablesOfFilesWithoutCreatePrivilege(String claims) throws IOException {
        JdbcSinkProperties sink = server.onTableFiles(sinkFor(claims), claims, "offsets");
        db.run("GRANT SELECT, UPDATE ON accounts TO " + db.name());
        assertThat(sink.problems()).isEmpty();

        assertAppliesOnce(sink);
    }

    private JdbcSinkProperties sinkFor(String claims) {
        JdbcSinkProperties sink = claims.contains("retention") ? keepingTenDays() : server.counting();
        return claims.endsWith("-text")
                ? sink.set("event.id.type", "text").set("event.id.from", "topic,value.amount")
                : sink;
    }

    private void assertAppliesOnce(JdbcSinkProperties sink) {
        try (SinkTaskHarness task = sink.start()) {
            task.write(paidDaysAgo(0, 1, 1));
            task.write(paidDaysAgo(1, 1, 1));
        }
        assertThat(balance()).isEqualTo("1");
    }
}
