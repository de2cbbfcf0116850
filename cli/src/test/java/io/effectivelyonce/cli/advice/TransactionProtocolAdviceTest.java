package io.effectivelyonce.cli.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TransactionProtocolAdviceTest {
    @Test
    void recognisesVersionsOfKafka3() {
        assertThat(List.of("3.7.2", "7.9.1-ccs", "7.7.0-ce")).allMatch(TransactionProtocolAdvice::isKafka3);
        assertThat(List.of("4.3.0", "7.0.0", "8.0.0-ccs", "")).noneMatch(TransactionProtocolAdvice::isKafka3);
    }
}
