package io.effectivelyonce.http.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.delivery.config.ResponseMeaning;
import io.effectivelyonce.delivery.config.ResponseRules;
import io.effectivelyonce.httpcommon.StatusCodes;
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

    @Test
    void aRuleMatchesStatusAndText() {
        ResponseRules rules = new ResponseRules(
                ResponseRules.parse("reject:409:invalid_idempotent_request|retry:409|success:200:\"ok\":true"),
                StatusCodes.parse("200-299"),
                StatusCodes.parse("500-"));
        assertThat(rules.meaning(409, "{\"name\":\"invalid_idempotent_request\"}"))
                .contains(ResponseMeaning.REJECT);
        assertThat(rules.meaning(409, "")).contains(ResponseMeaning.RETRY);
        assertThat(rules.meaning(200, "{\"ok\":true}")).contains(ResponseMeaning.SUCCESS);
        assertThat(rules.meaning(200, "")).isEmpty();
        assertThat(rules.readBody()).isTrue();
        assertThatThrownBy(() -> ResponseRules.parse("ignore:409")).hasMessageContaining("must begin with");
        assertThatThrownBy(() -> ResponseRules.parse("retry")).hasMessageContaining("missing its status");
    }
}
