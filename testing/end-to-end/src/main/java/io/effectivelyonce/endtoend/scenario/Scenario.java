package io.effectivelyonce.endtoend.scenario;

import java.sql.SQLException;

/**
 * Something that happens in an ordinary week. It is played twice: with a sample, and with a control that lacks the
 * protection.
 */
record Scenario(String title, Sample sample, Steps steps) {
    /** Plays the scenario until all its records have their outcome. */
    @FunctionalInterface
    interface Steps {
        void play(Trial trial) throws SQLException;
    }
}
