package io.effectivelyonce.endtoend.fault;

import java.time.Duration;

/** A bulk request is executed, but its response is lost. */
record LoseBulkAnswers(int times) implements Fault {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @Override
    public String kind() {
        return "answer to a bulk request lost";
    }

    @Override
    public String description() {
        return kind() + ", " + times + " times";
    }

    @Override
    public boolean strike(ShopRun run) {
        boolean met = false;
        for (int i = 0; i < times; i++) {
            met |= run.faultPoints().searchProxy().loseTheAnswerToAWrite(PATIENCE);
        }
        return met;
    }
}
