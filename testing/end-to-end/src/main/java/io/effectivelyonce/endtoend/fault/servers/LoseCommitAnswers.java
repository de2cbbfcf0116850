package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;

/**
 * A COMMIT succeeds, but the connection is closed before the response arrives, so the client doesn't know whether it
 * succeeded.
 */
public record LoseCommitAnswers(int times) implements Fault {
    @Override
    public String kind() {
        return "answer to COMMIT lost";
    }

    @Override
    public String description() {
        return kind() + ", " + times + " times";
    }

    @Override
    public boolean strike(ShopRun run) {
        boolean met = false;
        for (int i = 0; i < times; i++) {
            met |= run.faultPoints().databaseProxy().loseTheAnswerToACommit(PATIENCE);
        }
        return met;
    }
}
