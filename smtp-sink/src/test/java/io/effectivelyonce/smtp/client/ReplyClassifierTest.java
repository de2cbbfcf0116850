package io.effectivelyonce.smtp.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.delivery.AttemptOutcome;
import io.effectivelyonce.delivery.AttemptResult;
import io.effectivelyonce.delivery.config.ResponseRules;
import io.effectivelyonce.httpcommon.StatusCodes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.EnumSource;

class ReplyClassifierTest {
    private final ReplyClassifier classifier = new ReplyClassifier(
            new ResponseRules(ResponseRules.parse("reject:554:virus"), StatusCodes.parse(""), StatusCodes.parse("")),
            0);

    @ParameterizedTest
    @CsvFileSource(resources = "/replies.csv", delimiter = '|')
    void classifiesRefusal(AttemptOutcome outcome, String step, String source, String text) {
        AttemptResult result = switch (step) {
            case "CONNECT" -> ReplyClassifier.of(SessionOpener.connectionFailure(reply(Reply.Step.SENDER, text)));
            case "LOGIN" ->
                ReplyClassifier.of(
                        SessionOpener.loginFailure(reply(Reply.Step.SENDER, text), new Login("shop", "secret", false)));
            default -> classifier.ofFailure(reply(Reply.Step.valueOf(step), text));
        };

        assertThat(result.outcome()).as("%s: %s", source, text).isEqualTo(outcome);
        assertThat(result.mayBeDone()).isFalse();
        assertThat(result.message()).doesNotContain("a.test");
    }

    private static Reply reply(Reply.Step step, String text) {
        return Reply.of(step, Integer.parseInt(text.substring(0, 3)), text);
    }

    @ParameterizedTest
    @EnumSource
    void doubtsOnlyAfterFinalDot(Reply.Step step) {
        for (int code : new int[] {-1, 354, 999}) {
            assertThat(classifier.ofFailure(Reply.of(step, code, "")).mayBeDone())
                    .isEqualTo(step == Reply.Step.FINAL_DOT);
        }
    }
}
