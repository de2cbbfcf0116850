package io.effectivelyonce.jdbc.postgres.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Timestamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeTextEncoderTest {
    private static final String MISSPELT = "not in an unambiguous format";
    private static final String TIME_OF_DAY = "has a time of day";

    private static String encode(Schema schema, Object value, String type) {
        return ValueEncoder.of(schema, value, new PostgresType(type));
    }

    private static void assertRefused(Schema schema, Object value, String type, String reason) {
        assertThatThrownBy(() -> encode(schema, value, type))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            date           | 2026-03-24
            date           | 2026-03-24T00:00:00.000+01:00
            date           | 2026-03-24+01:00
            date           | 0044-03-15 BC
            date           | 5874897-12-31
            date           | -infinity
            timestamp      | 294276-12-31 23:59:59.999999
            timestamp      | 0044-03-15 12:00:00+00 BC
            timestamp      | 2026-03-24t10:00:00z
            timestamp      | 2016-12-31T23:59:60Z
            timestamp      | Infinity
            timestamptz    | 0044-03-15 12:53:28+00:53:28 BC
            timestamptz    | 2026-03-24 10:00:00 +0100
            timestamptz    | 2026-03-24 10:00:00 UTC
            time           | 24:00:00
            timetz         | 00:00:00+15:59
            daterange      | ["0044-03-15 BC",infinity]
            daterange      | empty
            tsrange        | [2026-03-24T10:00:00Z,)
            tstzmultirange | {["2026-03-24 10:00:00+01","2026-03-25 10:00:00+01")}
            _tsrange       | {"[\\"2026-03-24 10:00:00\\",)",empty}
            _date          | [0:1]={2026-03-24, NULL}
            """)
    void leavesIsoTextAndOutputOfServerUnchanged(String type, String text) {
        assertThat(encode(null, text, type)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            date         | 04/03/2026
            date         | 24/03/2026
            date         | '  04-03-2026'
            date         | 04.03.2026
            date         | 15.07.2025
            date         | 260304
            date         | 04-Mar-26
            date         | today
            timestamp    | 03/04/2026 10:00:00-05
            timestamp    | 10:00 04.03.2026
            timestamp    | Tue Mar 24 2026 10:00:00 GMT+0100
            timestamptz  | Tue Mar 24 2026 10:00:00 GMT+0100
            timestamptz  | 2026-03-24 10:00:00 UTC+01:00
            timestamptz  | 2026-03-24 10:00:00 gmt-1
            timestamptz  | 2026-03-24 10:00:00 IST
            timestamptz  | Tue Mar 24 10:00:00 CST 2026
            timestamptz  | Mon, 24 Mar 2026 10:00:00 GMT
            timetz       | 10:00:00 GMT+01:00
            daterange    | [04/03/2026,)
            tstzrange    | [2026-03-24 10:00:00 GMT-1,)
            _timestamptz | {"2026-03-24 10:00:00 GMT+0100"}
            """)
    void refusesUncertainSpelling(String type, String text) {
        assertRefused(null, text, type, MISSPELT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timestamp    | Tue, 24 Mar 2026 10:00:00 +0100
            timestamp    | 20260324T100000+0100
            timestamp    | 2026/03/24 10:00 Etc/GMT-1
            timestamp    | 2026-03-24 10:00 PM +01
            time         | 9:00-01
            tsrange      | [2026-03-24T10:00:00+01:00,)
            tsmultirange | {[2026-03-24T10:00:00+01:00,)}
            _time        | {10:00+01}
            """)
    void refusesZoneThatServerWouldIgnore(String type, String text) {
        assertRefused(null, text, type, "would ignore the string's time zone");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            date      | 2026-03-23T23:00:00Z
            date      | 2026-03-24 00:00:00.001
            date      | 2026-03-24 24:00
            date      | 10000-01-01 10:00+00
            date      | 20260324T100000Z
            date      | Tue, 24 Mar 2026 10:00:00 GMT
            daterange | [2026-03-23T23:00:00Z,)
            _date     | {2026-03-23T23:00:00Z}
            """)
    void refusesTimeOfDayForDate(String type, String text) {
        assertRefused(null, text, type, TIME_OF_DAY);
    }

    @Test
    void takesTimestampForDateOnlyAtMidnight() {
        Schema micros =
                SchemaBuilder.int64().name("io.debezium.time.MicroTimestamp").build();
        Date midnight = Date.from(Instant.parse("2026-03-24T00:00:00Z"));
        Date evening = Date.from(Instant.parse("2026-03-23T23:00:00Z"));

        assertThat(encode(Timestamp.SCHEMA, midnight, "date")).startsWith("2026-03-24");
        assertThat(encode(micros, 0L, "date")).startsWith("1970-01-01");
        assertThat(encode(micros, Long.MAX_VALUE, "date")).isEqualTo("infinity");
        assertRefused(Timestamp.SCHEMA, evening, "date", TIME_OF_DAY);
        assertRefused(null, evening, "date", TIME_OF_DAY);
        assertRefused(micros, 1L, "date", TIME_OF_DAY);
    }

    @Test
    void checksEachElementOfList() {
        assertRefused(null, List.of("2026-03-24", "04/03/2026"), "_date", MISSPELT);
        assertRefused(null, List.of("2026-03-24", "04/03/2026"), "daterange", MISSPELT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-03-04                                   | true
            2026-03-04T10:00:00.123                      | true
            0044-03-15 10:00:00 BC                       | true
            10:00                                        | true
            March 4, 2026 10:00 AM                       | true
            20260304T100000                              | true
            {"2026-03-04T10:00:00Z","2026-03-04 10:00"}  | true
            [2026-03-04,)                                | true
            2026-03-04T10:00:00Z                         | false
            2026-03-04 10:00:00-05                       | false
            2026-03-04 10:00:00 Europe/Berlin            | false
            2026-03-04 10:00:00 UTC                      | false
            0044-03-15 10:00:00+00 BC                    | false
            10:00-05:00                                  | false
            Wed, 4 Mar 2026 10:00:00 GMT                 | false
            -infinity                                    | false
            {"2026-03-04T10:00:00+01:00",NULL}           | false
            empty                                        | false
            """)
    void findsTimesWithoutZone(String text, boolean isLocal) {
        assertThat(TimeTextEncoder.lacksZone(text)).isEqualTo(isLocal);
    }

    @Test
    void namesWhatElseTheZoneChanges() {
        String local = "2026-03-04 10:00:00";

        assertThatThrownBy(() -> new PostgresType("timestamptz").requireZone(SelectedValue.of(null, local), local))
                .hasMessageContainingAll("also shifts now()", "the zone in which they were written");
    }
}
