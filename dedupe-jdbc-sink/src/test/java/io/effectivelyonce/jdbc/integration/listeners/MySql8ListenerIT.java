package io.effectivelyonce.jdbc.integration.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.math.BigDecimal;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Sampled
class MySql8ListenerIT extends AbstractMySqlListenerIT {
    @RegisterExtension
    static final MySqlExtension DATABASE = new MySqlExtension(MySqlVersion.MYSQL_8_4);

    MySql8ListenerIT() {
        super(DATABASE);
    }

    @Test
    void typesColumnsThatAreNamedLikeClauses() {
        db.run(
                "CREATE TABLE sensors (offset decimal(5, 2), returning int, n int); INSERT INTO sensors VALUES (0, 0, 0)");
        Result result = ofSink(
                statement("update sensors set offset = offset + :shift, returning = 1, n = :n"),
                event(0, Map.of("shift", new BigDecimal("0.25"), "n", 1)),
                event(1, Map.of("shift", 1, "n", new BigDecimal("1.5"))));
        assertThat(result.rejections()).singleElement().asString().contains(":value.n", "fraction");
        assertThat(db.rows("SELECT * FROM sensors")).containsExactly("0.25 1 1");
    }
}
