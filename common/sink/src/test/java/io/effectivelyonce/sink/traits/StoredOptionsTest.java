package io.effectivelyonce.sink.traits;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.config.OptionValues;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoredOptionsTest {
    private final Map<String, String> texts = new HashMap<>();
    private final StoredOptions.Store<RuntimeException> store = new StoredOptions.Store<>() {
        @Override
        public Optional<String> read(String topic) {
            return Optional.ofNullable(texts.get(topic));
        }

        @Override
        public void replace(String topic, Optional<String> found, String text) {
            texts.put(topic, text);
        }
    };

    /** After an upgrade, either of two running sinks can be the first to store its name. */
    @Test
    void letsOriginalKeepConsumerNameThatItsCopyHasStored() throws SQLException {
        assertThat(check("copy", "")).isEmpty();

        assertThat(check("original", "").orElseThrow())
                .contains("recognises none of the events that it has applied")
                .endsWith("if copy was its copy and has got another consumer name, add previous.name=copy");
        assertThat(check("original", "copy")).isEmpty();
    }

    private Optional<String> check(String name, String previous) throws SQLException {
        Map<String, String> options = Map.of("name", name, "previous.name", previous, "group", "shop", "table", name);
        return new StoredOptions(new OptionValues(options, options), "group", List.of(StoredOptions.NAME))
                .check(store, "orders");
    }
}
