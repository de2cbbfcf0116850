package io.effectivelyonce.outbox.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.outbox.OutboxEventRouter;
import io.effectivelyonce.outbox.config.OutboxOptions;
import io.effectivelyonce.sink.config.OptionData;
import io.effectivelyonce.sink.config.OptionPage;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class OutboxReferencePageTest {
    private static final String INTRODUCTION = """
            # Options of outbox-smt

            Set `transforms.NAME.type` to `%s`, and give each option the prefix `transforms.NAME.`.
            The guides to an outbox [with Debezium](../guides/outbox-debezium.md) and [by polling](../guides/outbox-polling.md) have complete configurations, and [the behaviour reference](outbox-rules.md) has the details.

            Most options are those of Debezium's EventRouter, with [a few differences](../guides/migrating.md#from-debeziums-eventrouter).
            """.formatted(OutboxEventRouter.class.getName());

    @Test
    void thePageMatchesTheDefinitions() throws IOException {
        OptionPage page = new OptionPage("outbox-smt", INTRODUCTION, OutboxOptions.DEFINITION);
        assertThat(page.written()).as(page.fix()).isEqualTo(page.text());
    }

    @Test
    void theJsonFileMatchesTheDefinitions() throws IOException {
        OptionData data =
                new OptionData("outbox-smt", OutboxEventRouter.class, "transforms.NAME.", OutboxOptions.DEFINITION);
        assertThat(data.written()).as(data.fix()).isEqualTo(data.text());
    }
}
