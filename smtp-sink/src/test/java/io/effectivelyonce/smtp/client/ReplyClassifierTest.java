package io.effectivelyonce.smtp.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.delivery.AttemptOutcome;
import io.effectivelyonce.delivery.AttemptResult;
import io.effectivelyonce.delivery.config.ResponseRules;
import io.effectivelyonce.httpcommon.StatusCodes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ReplyClassifierTest {
    private final ReplyClassifier classifier = new ReplyClassifier(
            new ResponseRules(ResponseRules.parse("reject:554:virus"), StatusCodes.parse(""), StatusCodes.parse("")),
            0);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        RECIPIENT | 550 5.1.1 <sender@a.test>: User unknown in relay recipient table | INVALID
        RECIPIENT | 550 5.1.10 Recipient not found                                   | INVALID
        RECIPIENT | 550 No such user here                                            | INVALID
        RECIPIENT | 550 5.4.1 Recipient address rejected: Access denied              | INVALID
        RECIPIENT | 550 5.1.0 <ann@a.test>: Sender address rejected: User unknown    | BLOCKED
        RECIPIENT | 454 4.7.1 <ann@a.test>: Relay access denied                      | BLOCKED
        RECIPIENT | 554 5.7.1 Client host rejected                                   | BLOCKED
        RECIPIENT | 504 5.5.2 <connect-0>: Helo command rejected: need FQDN          | BLOCKED
        RECIPIENT | 450 4.7.1 <connect-0>: Helo command rejected: Host not found     | BLOCKED
        RECIPIENT | 550 5.1.90 You have reached your daily limit                     | THROTTLED
        RECIPIENT | 450 4.2.0 <quota@a.test>: Greylisted                             | UNRESOLVED
        RECIPIENT | 452 4.2.2 Mailbox is over quota                                  | UNRESOLVED
        RECIPIENT | 550 Administrative prohibition                                   | MISCONFIGURED
        RECIPIENT | 550 5.7.1 No such user!                                          | INVALID
        RECIPIENT | 550 5.1.8 Access denied, bad outbound sender                     | BLOCKED
        RECIPIENT | 550 Mailing to remote domains not supported                      | BLOCKED
        RECIPIENT | 452 4.5.3 Error: too many recipients                             | FAILED
        RECIPIENT | 552 Mailbox quota exceeded                                       | MISCONFIGURED
        FINAL_DOT | 554 5.4.0 Error: too many hops                                   | MISCONFIGURED
        FINAL_DOT | 554 5.7.0 Found a virus                                          | INVALID
        SENDER    | 552 5.3.4 Message size exceeds fixed limit                       | INVALID
        SENDER    | 550 5.1.1 User unknown                                           | BLOCKED
        SENDER    | 530 5.7.0 Authentication required                                | BLOCKED
        FINAL_DOT | 552 Message size exceeds maximum permitted                       | INVALID
        FINAL_DOT | 421 4.4.2 Timeout exceeded                                       | PAUSED
        FINAL_DOT | 554 5.7.1 Message looks like spam                                | MISCONFIGURED
        RECIPIENT | 450 4.1.2 <ann@a.test>: Domain not found                         | FAILED
        RECIPIENT | 554 5.7.1 <a@a.test>: Recipient address rejected: Access denied  | FAILED
        RECIPIENT | 554 5.7.1 <a@a.test>: Recipient address rejected: No relaying    | BLOCKED
        RECIPIENT | 450 4.1.2 <"over limit"@a.test>: Domain not found                | FAILED
        RECIPIENT | 550 5.5.3 Recipient limit exceeded                               | MISCONFIGURED
        FINAL_DOT | 550 5.6.0 A header is over the limit                             | MISCONFIGURED
        FINAL_DOT | 554 Message rejected: not verified: ann@a.test, bo@a.test        | MISCONFIGURED
        FINAL_DOT | 552 5.2.2 Quota exceeded (mailbox for user is full)              | FAILED
        FINAL_DOT | 452 4.2.2 Mailbox is over quota                                  | FAILED
        FINAL_DOT | 550 Message size exceeds limit                                   | FAILED
        FINAL_DOT | 554 5.4.6 Hop limit exceeded                                     | FAILED
        FINAL_DOT | 554 5.7.1 Spam score over limit                                  | FAILED
        RECIPIENT | 550 User is over quota                                           | FAILED
        FINAL_DOT | 550 5.4.5 Daily user sending quota exceeded                      | THROTTLED
        FINAL_DOT | 451 4.7.1 Rate limit of this mailbox, to prevent spam            | THROTTLED
        SENDER    | 421 4.3.1 Queue size limit reached                               | THROTTLED
        FINAL_DOT | 421 4.3.0 Mail system error                                      | PAUSED
        FINAL_DOT | 432 4.3.2 Concurrent connections limit exceeded                  | THROTTLED
        FINAL_DOT | 454 Throttling failure: Maximum sending rate exceeded            | THROTTLED
        SENDER    | 421 4.7.0 Try again later, closing connection                    | THROTTLED
        SENDER    | 451 4.7.500 Server busy                                          | THROTTLED
        SENDER    | 421 4.3.2 Service not available                                  | PAUSED
        """)
    void classifiesRefusal(Reply.Step step, String text, AttemptOutcome outcome) {
        AttemptResult result = classifier.ofFailure(Reply.of(step, Integer.parseInt(text.substring(0, 3)), text));

        assertThat(result.outcome()).isEqualTo(outcome);
        assertThat(result.mayBeDone()).isFalse();
        assertThat(result.message()).doesNotContain("a.test");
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
