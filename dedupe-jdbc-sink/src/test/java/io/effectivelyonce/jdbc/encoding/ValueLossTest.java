package io.effectivelyonce.jdbc.encoding;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueLossTest {
    private static void encode(String type, String value, boolean acceptsRounding) {
        new NamedValueEncoder(any -> false, /* knowsZone= */ true, /* acceptsNonFinite= */ false, acceptsRounding)
                .of(SelectedValue.ofText(value), MySqlType.of(type), () -> "column v");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int          | 007
            decimal(9,2) | -07
            json         | [18446744073709551617]
            json         | [-9223372036854775809]
            json         | [12345678901234567.89, 123456789012345678901]
            """)
    void rejectsChangedIdentityUnlessAccepted(String type, String value) {
        assertThatThrownBy(() -> encode(type, value, /* acceptsRounding= */ false))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("rounded-numbers");
        assertThatCode(() -> encode(type, value, /* acceptsRounding= */ true)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int           | 0
            decimal(9,2)  | -0.5
            decimal(9,2)  | 0012.50
            decimal(9,2)  | 10.755
            float         | 16777217
            datetime      | 2026-03-04T10:00:00.5Z
            varchar(9)    | 007
            json          | [18446744073709551615, -9223372036854775808, 100000000000000000000]
            json          | [12345678901234567.89, "123456789012345678901", 123456789012345678901e-20]
            json argument | [123456789012345678901]
            longtext      | [123456789012345678901]
            """)
    void acceptsDeclaredPrecision(String type, String value) {
        assertThatCode(() -> encode(type, value, /* acceptsRounding= */ false)).doesNotThrowAnyException();
    }
}
