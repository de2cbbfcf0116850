package io.effectivelyonce.outbox;

import static io.effectivelyonce.outbox.testing.RoutedEvents.assertFault;
import static io.effectivelyonce.outbox.testing.Routers.route;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.outbox.testing.DebeziumRecords;
import org.apache.kafka.connect.data.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the topics of events. */
class TopicRouterTest {

    @ParameterizedTest
    @CsvSource({
        "Order,    (?<routedByValue>.*), outbox.event.${routedByValue}, outbox.event.Order",
        "'',       (?<routedByValue>.*), outbox.event.${routedByValue}, outbox.event.",
        "shop-eu,  ([a-z]+)-(.+),        $2.$1.events,                  eu.shop.events",
        "shop,     ([a-z]+)-(.+),        $2.$1.events,                  shop",
        "ab,       a|ab,                 X,                             Xb",
    })
    void theRouteValueIsRewrittenIfItMatchesAndUsedUnchangedOtherwise(
            String value, String regex, String replacement, String topic) {
        assertThat(route(rowOf(value), "route.topic.regex", regex, "route.topic.replacement", replacement)
                        .topic())
                .isEqualTo(topic);
    }

    @Test
    void aConstantTopicNeedsNoColumn() {
        DebeziumRecords row = DebeziumRecords.emptyRow()
                .with("id", DebeziumRecords.UUID, DebeziumRecords.ID)
                .with("aggregateid", Schema.STRING_SCHEMA, "o-1")
                .with("payload", DebeziumRecords.JSON, "{}");

        assertThat(route(row, "route.topic.replacement", "orders").topic()).isEqualTo("orders");
        assertFault(row, "route.topic.replacement", "orders", "route.topic.regex", "order")
                .withMessageContaining("aggregatetype");
    }

    @Test
    void aDollarOrBackslashInTheValueIsNotAGroupReference() {
        assertFault(rowOf("$1")).withMessageContaining("U+0024");
        assertFault(rowOf("\\")).withMessageContaining("U+005C");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a/b", "a b", "a#b", "line\nbreak", "ключ"})
    void aTopicNameThatTheBrokerWouldRefuseMakesTheRowInvalid(String value) {
        assertFault(rowOf(value)).withMessageContaining("valid topic name").withMessageContaining("U+");
    }

    @Test
    void aTopicNameMayHave249CharactersAndMustNotConsistOfDots() {
        String prefix = "outbox.event.";
        String longest = "x".repeat(249 - prefix.length());

        assertThat(route(rowOf(longest)).topic()).hasSize(249);
        assertFault(rowOf(longest + "x")).withMessageContaining("250 characters");
        assertFault(rowOf(".."), "route.topic.regex", "x", "route.topic.replacement", "x")
                .withMessageContaining("only of dots");
        assertFault(rowOf(""), "route.topic.regex", "x", "route.topic.replacement", "x")
                .withMessageContaining("an empty name");
    }

    @Test
    void aRouteValueThatIsNullOrNotTextMakesTheRowInvalid() {
        assertFault(DebeziumRecords.row().with("aggregatetype", Schema.OPTIONAL_STRING_SCHEMA, null))
                .withMessageContaining("'aggregatetype' should be text, found null");
        assertFault(DebeziumRecords.row().with("aggregatetype", Schema.INT32_SCHEMA, 1))
                .withMessageContaining("'aggregatetype' should be a text column, found INT32");
    }

    private static DebeziumRecords rowOf(String aggregateType) {
        return DebeziumRecords.row().with("aggregatetype", Schema.STRING_SCHEMA, aggregateType);
    }

    @Test
    void aValueThatTakesTooManyStepsToMatchMakesTheRowInvalid() {
        assertFault(rowOf("a".repeat(60)), "route.topic.regex", "(?:(?:a|aa)+)+b", "route.topic.replacement", "x")
                .withMessageContaining("route.topic.regex")
                .withMessageContaining("60 characters");
        assertFault(rowOf("ab".repeat(500_000)), "route.topic.regex", "(?:a|b)*", "route.topic.replacement", "x")
                .withMessageContaining("1000000 characters");
    }

    @Test
    void aSimpleExpressionMatchesALongValue() {
        assertThat(route(rowOf("a".repeat(1_000_000)), "route.topic.regex", "a+", "route.topic.replacement", "x")
                        .topic())
                .isEqualTo("x");
    }
}
