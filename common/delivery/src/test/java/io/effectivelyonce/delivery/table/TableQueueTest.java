package io.effectivelyonce.delivery.table;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.sink.testing.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TableQueueTest {
    private record EmptyRequest(String eventId) implements Request {
        @Override
        public byte[] body() {
            return new byte[0];
        }

        @Override
        public Optional<Object> recordKey() {
            return Optional.empty();
        }

        @Override
        public boolean isIdempotent() {
            return false;
        }
    }

    private final TableQueue queue = new TableQueue(Scheduler.system());

    private static TableWork.ClaimRequest request(String event) {
        Request request = new EmptyRequest(event);
        return new TableWork.ClaimRequest(
                new DeliveryAttempt("mailer", "mails", request, UUID.randomUUID(), true, false), answer -> {});
    }

    private static TableWork.Result sent(String event) {
        return new TableWork.Result(request(event).attempt(), RequestStatus.SENT, Optional.empty(), recorded -> {});
    }

    @Test
    void aSecondClaimOfAnEventWaitsForTheResultOfTheFirst() throws InterruptedException {
        TableWork.ClaimRequest first = request("a");
        TableWork.ClaimRequest second = request("a");
        TableWork.ClaimRequest other = request("b");
        queue.add(first);
        queue.add(second);
        queue.add(other);

        assertThat(queue.take(Duration.ZERO).claimRequests()).containsExactly(first, other);
        assertThat(queue.take(Duration.ZERO).claimRequests()).containsExactly(second);
        assertThat(queue.take(Duration.ZERO).size()).isZero();
    }

    @Test
    void aResultAndTheClaimThatFollowsItAreWrittenTogether() throws Exception {
        CompletableFuture<TableWork> taken = new CompletableFuture<>();
        Thread writer = new Thread(() -> {
            try {
                taken.complete(queue.take(Duration.ofHours(1)));
            } catch (InterruptedException e) {
                taken.completeExceptionally(e);
            }
        });
        writer.setDaemon(true);
        writer.start();
        queue.add(sent("a"));
        queue.add(request("b"));
        await().until(() -> writer.getState() == Thread.State.TIMED_WAITING);
        assertThat(taken).isNotDone();
        queue.flush();

        assertThat(taken.get(Waiting.LIMIT.toSeconds(), TimeUnit.SECONDS).size())
                .isEqualTo(2);
    }

    @Test
    void theRemainingContentIsWrittenAfterTheQueueIsClosed() throws InterruptedException {
        queue.add(sent("a"));
        queue.close();

        assertThat(queue.isOver()).isFalse();
        assertThat(queue.take(Duration.ofHours(1)).results()).hasSize(1);
        assertThat(queue.isOver()).isTrue();
        assertThat(queue.take(Duration.ofHours(1)).size()).isZero();
    }
}
