package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;

/** A bulk request is executed, but its response is lost. */
public record LoseBulkAnswers(int times) implements Fault {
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
