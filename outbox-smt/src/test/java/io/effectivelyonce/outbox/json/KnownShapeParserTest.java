package io.effectivelyonce.outbox.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.outbox.json.JsonSchemaBuilder.EmptyArray;
import io.effectivelyonce.outbox.json.JsonSchemaBuilder.NullField;
import io.effectivelyonce.outbox.testing.RandomJson;
import io.effectivelyonce.outbox.testing.ResultCounter;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;

/** Tests that the fast path for known shapes has the same results as the general parser. */
class KnownShapeParserTest {
    private static final ResultCounter RESULTS = new ResultCounter();
    private static final String CHARACTERS = "{}[]\":,.0123456789eE+- abxntrueflsu\\";

    @Property(tries = 20_000, seed = "22", shrinking = ShrinkingMode.OFF)
    void earlierDocumentsDontChangeTheResult(
            @ForAll long seed, @ForAll FieldNameAdjuster names, @ForAll NullField nulls, @ForAll EmptyArray empty) {
        Random random = new Random(seed);
        String before = RandomJson.draw(random).toString();
        String text = changed(before, random);
        JsonExpansion used = expansion(names, nulls, empty);
        result(used, before);

        String result = result(used, text);

        assertThat(result).as("%s after %s", text, before).isEqualTo(result(expansion(names, nulls, empty), text));
        RESULTS.count(result.equals("text") ? "text" : result.equals(result(used, before)) ? "the same" : "others");
    }

    @AfterContainer
    static void everyKindOfResultOccurred() {
        assertThat(RESULTS.of("text")).isGreaterThan(1_000);
        assertThat(RESULTS.of("the same")).isGreaterThan(1_000);
        assertThat(RESULTS.of("others")).isGreaterThan(1_000);
    }

    private static JsonExpansion expansion(FieldNameAdjuster names, NullField nulls, EmptyArray empty) {
        return new SchemaJsonExpansion(new JsonSchemaBuilder(nulls, empty), names, JsonShape.MixedNumbers.WIDEN);
    }

    /** The text with another value or character, or another document. */
    private static String changed(String text, Random random) {
        StringBuilder changed = new StringBuilder(text);
        int at = random.nextInt(text.length());
        char other = CHARACTERS.charAt(random.nextInt(CHARACTERS.length()));
        switch (random.nextInt(8)) {
            case 0 -> changed.setCharAt(at, other);
            case 1 -> changed.insert(at, other);
            case 2 -> changed.deleteCharAt(at);
            case 3 -> changed.append(other);
            case 4 -> {
                return text.replace("\"x\"", "\"\\ud800\"").replace("\"y\"", "\"\\ud83d\\ude00\"");
            }
            case 5 -> {
                JsonNode another = RandomJson.draw(random);
                return another.toString();
            }
            default -> {
                return text.replaceAll("[0-9]+(?=[,}\\]])", random.nextInt(5) == 0 ? "1e999" : "7");
            }
        }
        return changed.toString();
    }

    private static String result(JsonExpansion expansion, String text) {
        try {
            var expanded = expansion.expand("payload", text);
            return RandomJson.essence(expanded.schema()) + " " + expanded.value();
        } catch (UnusableJsonException e) {
            return "text";
        }
    }
}
