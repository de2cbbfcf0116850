package io.effectivelyonce.sink.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransformedTopicNamesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | topics.regex | us[.].*
            false | topics.regex | eu[.].*
            false | topics.regex | us
            true  | topics       | eu.people, us.people
            false | topics       | eu.people
            """)
    void knowsWhetherTopicIsSubscribed(boolean isSubscribed, String option, String value) {
        assertThat(new TransformedTopicNames(Map.of(option, value)).isSubscribed("us.people"))
                .isEqualTo(isSubscribed);
    }
}
