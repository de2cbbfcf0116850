package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.connect.connector.Connector;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the production configurations in docs/operating/go-live.md. Other tests run their samples on real servers. */
@Tag("system")
class ProductionConfigsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The page adds credentials, and omits the HTML email and all statements but one. */
    private static final Pattern MAY_DIFFER = Pattern.compile(
            "connection\\.(username|password)|smtp\\.(user|password)|template\\.html|statements(\\.(?!invoice).*)?");

    @ParameterizedTest
    @ValueSource(strings = {"sink-business", "sink-products", "sink-emails", "sink-smtp"})
    void matchesItsSample(String name) throws IOException {
        Map<String, String> printed = printed(name);
        Map<String, String> sample = options(JSON.readTree(
                Sources.ROOT.resolve("connect-configs/" + name + ".json").toFile()));
        printed.keySet().removeIf(MAY_DIFFER.asMatchPredicate());
        sample.keySet().removeIf(MAY_DIFFER.asMatchPredicate());

        assertThat(printed).isEqualTo(sample);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sink-business", "sink-products", "sink-emails", "sink-smtp"})
    void hasValidOptions(String name) throws Exception {
        Map<String, String> printed = printed(name);
        printed.replaceAll((_, value) -> value.replaceAll("\\$\\{env:\\w+_PORT}", "587")
                .replaceAll("\\$\\{env:\\w+_URL}", "https://example.com")
                .replaceAll("\\$\\{env:\\w+}", "example"));
        Connector connector = Class.forName(printed.get("connector.class"))
                .asSubclass(Connector.class)
                .getConstructor()
                .newInstance();

        assertThat(connector.config().validate(printed))
                .allSatisfy(option ->
                        assertThat(option.errorMessages()).as(option.name()).isEmpty());
        assertThat(printed.keySet())
                .filteredOn(option -> option.matches("(connection|smtp)\\..*"))
                .isSubsetOf(connector.config().names());
    }

    private static Map<String, String> printed(String name) throws IOException {
        List<Map<String, String>> found = new ArrayList<>();
        for (FencedCodeBlock block : BlocksOnPagesTest.blocks(Sources.ROOT.resolve("docs/operating/go-live.md"))) {
            if (block.getLiteral().contains("\"name\": \"" + name + "\"")) {
                found.add(options(JSON.readTree(block.getLiteral())));
            }
        }
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    private static Map<String, String> options(JsonNode connector) {
        return JSON.convertValue(connector.path("config"), new TypeReference<>() {});
    }
}
