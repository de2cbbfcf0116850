package io.effectivelyonce.delivery.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The content of one transaction: results and attempts of one consumer, at most one of each for an event.
 *
 * @param readOnly whether the attempts are only answered, and not written
 */
record TableWork(List<Result> results, List<ClaimRequest> claimRequests, boolean readOnly) {

    record Result(DeliveryAttempt attempt, RequestStatus status, Optional<String> response, Consumer<Boolean> then) {}

    /** An attempt for which its event is to be claimed, and who gets the answer. */
    record ClaimRequest(DeliveryAttempt attempt, Consumer<ClaimResponse> then) {}

    static TableWork nothing() {
        return new TableWork(new ArrayList<>(), new ArrayList<>(), false);
    }

    int size() {
        return results.size() + claimRequests.size();
    }

    /** Returns only the numbers, because attempts and results contain bodies. */
    @Override
    public String toString() {
        return readOnly
                ? claimRequests.size() + " look-ups"
                : claimRequests.size() + " attempts and " + results.size() + " results";
    }

    String consumer() {
        return (results.isEmpty()
                        ? claimRequests.get(0).attempt()
                        : results.get(0).attempt())
                .consumer();
    }

    /**
     * The same content, with a separate transaction for each attempt and each result. It leaves out responses, which
     * the database may refuse.
     */
    List<TableWork> oneByOne() {
        List<TableWork> parts = new ArrayList<>();
        for (Result result : results) {
            parts.add(new TableWork(
                    List.of(new Result(result.attempt(), result.status(), Optional.empty(), result.then())),
                    List.of(),
                    readOnly));
        }
        claimRequests.forEach(request -> parts.add(new TableWork(List.of(), List.of(request), readOnly)));
        return parts;
    }

    /** The same content without the attempts for these events. */
    TableWork without(Set<String> eventIds) {
        return new TableWork(
                results,
                claimRequests.stream()
                        .filter(each -> !eventIds.contains(each.attempt().eventId()))
                        .toList(),
                readOnly);
    }

    boolean canBeReduced() {
        return size() > 1
                || results.stream().anyMatch(result -> result.response().isPresent());
    }
}
