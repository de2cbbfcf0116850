package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.jdbc.holds.HeldRow;
import io.effectivelyonce.jdbc.holds.HeldRow.State;
import io.effectivelyonce.jdbc.holds.HeldRows;
import io.effectivelyonce.jdbc.simulation.MemoryDatabase.Client;
import io.effectivelyonce.sink.inspect.HeldKey;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A model of the CLI's repairs of a held key, which run beside the tasks. It reads the rows once, writes their records
 * in that order, and stops at a record that fails again. It gives up at any other error, and after a failover.
 */
final class Operator {
    /** The key that shows that an event was dismissed. Only the checks read it. */
    record Dismissed(int n) {}

    private final Run run;
    private final Setup setup;

    Operator(Run run, Setup setup) {
        this.run = run;
        this.setup = setup;
    }

    /** Repairs the held key that the choice selects. */
    void repair(Client client, Fault.Kind repair, int choice) throws SQLException {
        int failovers = run.database.failovers;
        List<HeldRow> open = client.send("reads the held records", "", run.holds::open);
        client.rollback();
        List<HeldKey> keys = open.stream().map(HeldRow::key).distinct().toList();
        if (keys.isEmpty()) {
            return;
        }
        List<HeldRow> rows =
                open.stream().collect(Collectors.groupingBy(HeldRow::key)).get(keys.get(choice % keys.size()));
        Steps steps = new Steps(client, failovers);
        boolean hasHead = rows.get(0).state() == State.REJECTED && run.holds.hasDeadLetter(rows.get(0));
        boolean goesOn = steps.write(rows.get(0), hasHead ? repair : Fault.Kind.REDRIVE);
        for (int i = 1; goesOn && i < rows.size(); i++) {
            goesOn = steps.write(rows.get(i), Fault.Kind.REDRIVE);
        }
    }

    private final class Steps {
        private final Client client;
        private final HeldRows table;
        private final int failovers;

        Steps(Client client, int failovers) {
            this.client = client;
            this.table = new MemoryHeldRows(client);
            this.failovers = failovers;
        }

        /** Returns whether the row was released. As in the CLI, the write and the release are two transactions. */
        boolean write(HeldRow row, Fault.Kind repair) throws SQLException {
            Event event = run.sink.eventOf(row);
            boolean isWritten = switch (repair) {
                case DISMISSAL -> dismiss(row, event);
                case CORRECTION -> apply("corrects", event, event.hasEffect() ? event.corrected() : event);
                default -> apply("re-drives", event, event);
            };
            if (!isWritten) {
                client.rollback();
                table.setState(row, State.REJECTED);
            } else if (table.released(List.of(row)).isEmpty()) {
                table.setState(row, State.CLOSED);
            } else {
                table.delete(List.of(row));
            }
            commit();
            return isWritten;
        }

        /** A record that is too old or has no id gets no claim. */
        private boolean dismiss(HeldRow row, Event event) throws SQLException {
            client.send("dismisses", event.n(), () -> {
                if (isUnclaimed(event)) {
                    client.write(new Dismissed(event.n()), true);
                    if (row.eventId().isPresent() && !isTooOld(event)) {
                        claim(event);
                    }
                }
                return null;
            });
            commit();
            return true;
        }

        private boolean apply(String what, Event original, Event event) throws SQLException {
            try {
                boolean isWritten = client.send(what, event.n(), () -> claimAndPut(original, event));
                if (isWritten) {
                    commit();
                }
                return isWritten;
            } catch (SQLException e) {
                // These are the violations of constraints.
                if (e.getSQLState().startsWith("23")) {
                    return false;
                }
                throw e;
            }
        }

        private boolean claimAndPut(Event original, Event event) throws SQLException {
            if (!isUnclaimed(event) || client.read(new Dismissed(event.n())) != null || !event.hasEffect()) {
                return true;
            }
            if (isTooOld(original)
                    || EnumSet.range(Event.Kind.UNREADABLE, Event.Kind.MALFORMED)
                            .contains(event.kind())) {
                return false;
            }
            claim(original);
            run.table.begin(client, 1, run.table.version);
            String parent = event.parent() == 0 ? null : Integer.toString(event.parent());
            client.lock(new MemoryTable.Row(event.key()), true);
            if (MemoryTable.overdraws(
                    event.amount(), MemoryTable.trail(client.read(new MemoryTable.Trail(event.key()))))) {
                run.table.decline(client, event.key(), event.n());
            } else {
                run.table.put(client, event.key(), event.n(), event.amount(), parent);
            }
            return true;
        }

        private boolean isUnclaimed(Event event) throws SQLException {
            MemorySession.Claim claim = new MemorySession.Claim(event.n());
            client.lock(claim, true);
            return client.read(claim) == null;
        }

        private void claim(Event event) throws SQLException {
            client.write(new MemorySession.Claim(event.n()), setup.retention() ? event.day() : LocalDate.MAX);
        }

        private boolean isTooOld(Event event) {
            return event.n() <= setup.begin()
                    || (client.read(MemorySession.CUTOFF) instanceof LocalDate cutoff
                            && event.day().isBefore(cutoff));
        }

        private void commit() throws SQLException {
            if (run.database.failovers != failovers) {
                throw MemoryDatabase.LOST.exception();
            }
            client.commit();
        }
    }
}
