package io.effectivelyonce.endtoend.verify;

import io.effectivelyonce.localstack.LocalStackBuilder;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The quick part of {@link DamagedCopiesIT}: composite keys, whose fields this converter doesn't keep in order. */
@Tag("slow") // VerifyRowsIT finds damaged rows and documents in CI.
class DamagedCopyIT extends AbstractDamagedCopyIT {
    @Override
    LocalStackBuilder addServers(LocalStackBuilder builder) {
        return builder.postgres();
    }

    @Override
    List<String> furtherPlugins() {
        return List.of();
    }

    @Test
    void findsDamageUnderCompositeKeys() throws Exception {
        SourceTables source = new SourceTables(stack.postgres(), Format.JSON_WITHOUT_SCHEMAS, KeyKind.COMPOSITE);

        findDamage(source, List.of(new TableCopy(source)));
    }
}
