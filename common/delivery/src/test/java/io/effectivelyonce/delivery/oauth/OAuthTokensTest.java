package io.effectivelyonce.delivery.oauth;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.delivery.oauth.OAuthTokens.Token;
import io.effectivelyonce.httpcommon.HttpResult;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Against a token server that answers at once, or when the test says so. */
class OAuthTokensTest {
    private final AtomicLong nanos = new AtomicLong();
    private final Deque<CompletableFuture<HttpResult>> unanswered = new ArrayDeque<>();

    /** Whether there was a token, for each attempt that could begin or had to wait longer. */
    private final List<Boolean> attempts = new ArrayList<>();

    private int asked;
    private boolean slow;
    private boolean down;
    private Optional<Duration> life = Optional.of(Duration.ofHours(1));

    private final OAuthTokens tokens = new OAuthTokens(
            new OAuthTokens.Server() {
                @Override
                public CompletableFuture<HttpResult> request() {
                    asked++;
                    unanswered.add(new CompletableFuture<>());
                    CompletableFuture<HttpResult> answer = unanswered.element();
                    if (!slow) {
                        answer();
                    }
                    return answer;
                }

                @Override
                public Token read(HttpResult answer) throws NoCredentialsException {
                    if (down) {
                        throw new NoCredentialsException("down");
                    }
                    return new Token("token-" + asked, life);
                }
            },
            nanos::get);

    private void answer() {
        unanswered.remove().complete(null);
    }

    private void attempt() {
        tokens.prepare(Runnable::run, failure -> attempts.add(failure.isEmpty()));
    }

    /** The token of an attempt that can begin at once. */
    private String token() {
        attempt();
        return tokens.current().orElseThrow();
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void aTokenIsReplacedShortlyBeforeItExpires() {
        assertThat(token()).isEqualTo("token-1");
        pass(Duration.ofHours(1).minusSeconds(31));
        assertThat(token()).isEqualTo("token-1");
        pass(Duration.ofSeconds(1));
        assertThat(token()).isEqualTo("token-2");
    }

    @Test
    void theOldTokenIsUsedWhileANewOneIsFetched() {
        token();
        slow = true;
        pass(Duration.ofHours(1).minusSeconds(30));
        assertThat(token()).isEqualTo("token-1");
        pass(Duration.ofSeconds(29));
        assertThat(token()).isEqualTo("token-1");
        assertThat(attempts).hasSize(3);

        pass(Duration.ofSeconds(1));
        attempt();
        assertThat(attempts).hasSize(3);
        answer();
        assertThat(attempts).hasSize(4).containsOnly(true);
        assertThat(tokens.current()).contains("token-2");
        assertThat(asked).isEqualTo(2);
    }

    /** Otherwise a token whose lifetime is shorter than the response takes would be fetched again and again. */
    @Test
    void aTokenThatExpiresBeforeItArrivesIsUsedOnce() {
        slow = true;
        life = Optional.of(Duration.ofSeconds(1));
        attempt();
        pass(Duration.ofSeconds(2));
        answer();

        assertThat(attempts).containsExactly(true);
        assertThat(tokens.current()).contains("token-1");
    }

    @Test
    void aTokenWithoutALifetimeIsUsedUntilItIsRefused() {
        life = Optional.empty();
        assertThat(token()).isEqualTo("token-1");
        pass(Duration.ofDays(100));
        assertThat(token()).isEqualTo("token-1");
        assertThat(tokens.refused("token-1")).isTrue();
        assertThat(tokens.current()).isEmpty();
        assertThat(token()).isEqualTo("token-2");
    }

    @Test
    void manyRequestsWithAnExpiredTokenFetchOne() {
        String expired = token();
        slow = true;
        for (int i = 0; i < 50; i++) {
            assertThat(tokens.refused(expired)).isTrue();
            attempt();
        }
        answer();

        assertThat(attempts).hasSize(51).containsOnly(true);
        assertThat(asked).isEqualTo(2);
    }

    @Test
    void ifTheReceiverRefusesNewTokensOneIsFetchedEachMinute() {
        for (int second = 0; second < 3_600; second++) {
            tokens.refused(token());
            pass(Duration.ofSeconds(1));
        }
        assertThat(asked).isBetween(60, 70);
    }

    @Test
    void aTokenServerThatIsDownIsTriedWithGrowingPauses() {
        down = true;
        for (int second = 0; second < 600; second++) {
            attempt();
            pass(Duration.ofSeconds(1));
        }
        assertThat(attempts).hasSize(600).containsOnly(false);
        assertThat(asked).isBetween(10, 20);
        down = false;
        pass(Duration.ofMinutes(1));
        assertThat(token()).isEqualTo("token-" + asked);
    }
}
