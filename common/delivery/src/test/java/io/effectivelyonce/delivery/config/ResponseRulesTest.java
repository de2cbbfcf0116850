package io.effectivelyonce.delivery.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.httpcommon.StatusCodes;
import org.junit.jupiter.api.Test;

class ResponseRulesTest {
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
        assertThat(rules.dependOnBody()).isTrue();
        assertThatThrownBy(() -> ResponseRules.parse("ignore:409")).hasMessageContaining("must begin with");
        assertThatThrownBy(() -> ResponseRules.parse("retry")).hasMessageContaining("missing its status");
    }
}
