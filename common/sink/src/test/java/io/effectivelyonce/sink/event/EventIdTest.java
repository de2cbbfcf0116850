package io.effectivelyonce.sink.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventIdTest {

    @Test
    void differentNotationsOfAUuidAreTheSameId() {
        EventId id = EventIdType.UUID.parse("3f2504e0-4f89-41d3-9a0c-0305e82c3301");
        assertThat(EventIdType.UUID.parse("3F2504E0-4F89-41D3-9A0C-0305E82C3301"))
                .isEqualTo(id);
        assertThat(EventIdType.UUID.parse("3f2504e04f8941d39a0c0305e82c3301")).isEqualTo(id);
        assertThat(id.text()).isEqualTo("3f2504e0-4f89-41d3-9a0c-0305e82c3301");
    }

    @Test
    void uuidsThatDifferInOneBitHaveDifferentFingerprints() {
        List<Long> fingerprints = IntStream.range(0, Long.SIZE)
                .boxed()
                .flatMap(bit -> Stream.of(new UUID(1L << bit, 0), new UUID(0, 1L << bit)))
                .map(uuid -> new EventId.OfUuid(uuid).fingerprint())
                .toList();

        assertThat(fingerprints).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "7", "1-1-1-1-1", "3f2504e0-4f89-41d3-9a0c-0305e82c330", " 3f2504e04f8941d39a0c0305e82c3301"
            })
    void anIdThatIsNotAUuidMakesTheRecordInvalid(String text) {
        assertThatThrownBy(() -> EventIdType.UUID.parse(text))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("event.id.type=text");
    }

    @Test
    void aTextIdThatIsTooLongForTheIndexMakesTheRecordInvalid() {
        assertThatThrownBy(() -> EventIdType.TEXT.parse("é".repeat(600))).isInstanceOf(RecordException.class);
        assertThatThrownBy(() -> EventIdType.TEXT.parse("a\0b")).isInstanceOf(RecordException.class);
        assertThat(EventIdType.TEXT.parse("\ud83d\ude00").text()).isEqualTo("\ud83d\ude00");
        assertThat(EventIdType.TEXT.parse(" A ").text()).isEqualTo(" A ");
    }

    @ParameterizedTest
    @ValueSource(ints = {0xd800, 0xdbff, 0xdc00, 0xdfff})
    void aTextIdWithAnUnpairedSurrogateMakesTheRecordInvalid(int half) {
        assertThatThrownBy(() -> EventIdType.TEXT.parse("a" + (char) half + "b"))
                .isInstanceOf(RecordException.class);
    }

    @Property(tries = 500, seed = "22")
    void uuidsAreOrderedAsTheServerOrdersThem(@ForAll long a, @ForAll long b, @ForAll long c, @ForAll long d) {
        EventId one = new EventId.OfUuid(new UUID(a, b));
        EventId other = new EventId.OfUuid(new UUID(c, d));
        assertThat(Integer.signum(one.compareTo(other)))
                .isEqualTo(Integer.signum(one.text().compareTo(other.text())));
    }

    @Property(tries = 500, seed = "22")
    void severalFieldsAreJoinedWithoutAmbiguity(
            @ForAll("parts") String a,
            @ForAll("parts") String b,
            @ForAll("parts") String c,
            @ForAll("parts") String d) {
        assertThat(joined(a, b).equals(joined(c, d))).isEqualTo(a.equals(c) && b.equals(d));
    }

    @Provide
    Arbitrary<String> parts() {
        return Arbitraries.strings().withChars("|\\a").ofMinLength(1).ofMaxLength(3);
    }

    private static String joined(String a, String b) {
        EventIdExtractor source = new EventIdExtractor(
                Stream.of("value.a", "value.b").map(Selector::parse).toList(), EventIdType.TEXT);
        return source.read(SinkRecords.record(0, new ConnectHeaders(), Map.of("a", a, "b", b)))
                .orElseThrow()
                .text();
    }

    @Test
    void severalFieldsResultInAStableUuid() {
        EventIdExtractor source = new EventIdExtractor(
                Stream.of("topic", "partition", "offset").map(Selector::parse).toList(), EventIdType.UUID);
        assertThat(source.read(SinkRecords.record(7, new ConnectHeaders(), Map.of()))
                        .orElseThrow())
                .isEqualTo(EventIdType.UUID.parse("a9ea833b-a304-82fe-b552-100a044d250b"));
        assertThat(source.read(SinkRecords.record(8, new ConnectHeaders(), Map.of()))
                        .orElseThrow())
                .isNotEqualTo(source.read(SinkRecords.record(7, new ConnectHeaders(), Map.of()))
                        .orElseThrow());
    }

    @Test
    void anIdIsMissingIfOneOfItsFieldsIsMissing() {
        EventIdExtractor source =
                new EventIdExtractor(List.of(Selector.parse("value.a"), Selector.parse("value.b")), EventIdType.TEXT);
        assertThat(source.read(SinkRecords.record(0, new ConnectHeaders(), Map.of("a", "x"))))
                .isEmpty();
        assertThat(source.read(SinkRecords.record(0, new ConnectHeaders(), Map.of("a", "x", "b", ""))))
                .isEmpty();
    }

    @Test
    void withoutASelectorThereIsNoId() {
        for (EventIdType type : EventIdType.values()) {
            EventIdExtractor ids = new EventIdExtractor(List.of(), type);
            for (int partition : List.of(0, 1)) {
                assertThat(ids.read(record("a", partition, null))).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a|0|a|1|all|topic,partition,offset|false",
                "a|0|b|0|all|topic,partition,offset|true",
                "a|0|b|0||topic,partition,offset|false",
                "a|0|b|0||partition,offset|true",
                "a|0|a|1||topic,offset|true",
                "a|0|b|0|all|topic,value.id|false",
                "a|0|b|0|all|topic,timestamp|false",
            })
    void coordinateIdsThatAreNotUniqueAcrossPartitionsAreRefused(
            String topic,
            int partition,
            String otherTopic,
            int otherPartition,
            String name,
            String from,
            boolean refused) {
        EventIdExtractor ids = new EventIdExtractor(
                Stream.of(from.split(",")).map(Selector::parse).toList(), EventIdType.TEXT);
        SinkRecord other = record(otherTopic, otherPartition, name);
        for (int times = 0; times < 2; times++) {
            assertThat(ids.read(record(topic, partition, name))).isPresent();
        }
        if (refused) {
            assertThatThrownBy(() -> ids.read(other))
                    .isInstanceOfSatisfying(
                            RecordException.class,
                            error -> assertThat(error.reaction()).isEqualTo(Reaction.FAIL))
                    .hasMessageContaining("records of a-0 and " + otherTopic + "-" + otherPartition);
        } else {
            assertThat(ids.read(other)).isPresent();
        }
    }

    /** A record whose topic a transform may have changed. */
    private static SinkRecord record(String topic, int partition, String name) {
        SinkRecord record =
                new SinkRecord(topic, partition, null, null, null, Map.of("id", "x"), 0, 5L, TimestampType.CREATE_TIME);
        return name == null ? record : record.newRecord(name, partition, null, null, null, record.value(), 5L);
    }

    @Test
    void namesQuotesAroundUuid() {
        assertThatThrownBy(() -> EventIdType.UUID.parse("\"0197a3f0-7c1e-7d2a-9b44-3f5a6b7c8da1\""))
                .hasMessageContainingAll("quotes", "toString()");
    }
}
