package io.effectivelyonce.httpcommon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusCodesTest {
    @Test
    void codesAndRangesAreParsed() {
        StatusCodes codes = StatusCodes.parse("404, 408,500-501,599-");
        assertThat(IntStream.range(100, 700).filter(codes::contains)).containsExactly(404, 408, 500, 501, 599);
        assertThat(StatusCodes.parse("400-").contains(599)).isTrue();
        assertThat(IntStream.range(100, 700).filter(StatusCodes.parse("2XX, 301 - 302,")::contains))
                .hasSize(102)
                .startsWith(200)
                .endsWith(299, 301, 302);
        assertThat(StatusCodes.parse("").contains(200)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"40", "6xx", "-500", "500-400", "40x", "600"})
    void anythingElseIsRefused(String codes) {
        assertThatThrownBy(() -> StatusCodes.parse(codes)).isInstanceOf(IllegalArgumentException.class);
    }
}
