package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.jdbc.holds.HeldRow;
import io.effectivelyonce.jdbc.holds.HeldRows;
import io.effectivelyonce.jdbc.simulation.MemoryDatabase.Client;
import io.effectivelyonce.sink.inspect.HeldKey;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The table of held records in the {@link MemoryDatabase}. As in SQL, nothing is sent for an empty list. */
final class MemoryHeldRows implements HeldRows {
    /** The key of a {@link HeldRow}. */
    private record Held(HeldKey key, long position) {
        static Held of(HeldRow row) {
            return new Held(row.key(), row.position());
        }
    }

    private final Client client;

    MemoryHeldRows(Client client) {
        this.client = client;
    }

    /** Returns the held rows among these values, with those of each key in their order. */
    static List<HeldRow> among(Map<Object, Object> values) {
        return values.values().stream()
                .filter(HeldRow.class::isInstance)
                .map(HeldRow.class::cast)
                .sorted(Comparator.comparingLong((HeldRow row) -> row.key().hash())
                        .thenComparingLong(HeldRow::position))
                .toList();
    }

    @Override
    public List<HeldRow> notClosed() throws SQLException {
        client.observer().readingHolds(List.of());
        return client.send(
                "reads all holds",
                "",
                () -> among(client.readAll()).stream().filter(HeldRow::isOpen).toList());
    }

    @Override
    public List<HeldRow> find(List<Lookup> lookups) throws SQLException {
        if (lookups.isEmpty()) {
            return List.of();
        }
        client.observer().readingHolds(lookups.stream().map(Lookup::key).toList());
        return client.send("looks up held keys", "", () -> {
            List<HeldRow> all = among(client.readAll());
            List<HeldRow> found = new ArrayList<>();
            for (Lookup lookup : lookups) {
                List<HeldRow> rows = all.stream()
                        .filter(row -> row.key().equals(lookup.key()))
                        .toList();
                rows.stream()
                        .filter(row -> row.offset() >= lookup.fromOffset() && row.offset() <= lookup.toOffset())
                        .forEach(found::add);
                rows.stream().skip(Math.max(0, rows.size() - 1)).forEach(found::add);
                rows.stream().filter(HeldRow::isOpen).limit(lookup.first()).forEach(found::add);
            }
            return found;
        });
    }

    @Override
    public Set<String> claimed(Collection<String> eventIds) throws SQLException {
        if (eventIds.isEmpty()) {
            return Set.of();
        }
        return client.send(
                "looks up the claims of held records",
                "",
                () -> eventIds.stream()
                        .filter(id -> client.read(MemorySession.Claim.of(id)) != null)
                        .collect(Collectors.toSet()));
    }

    @Override
    public void insert(List<HeldRow> rows) throws SQLException {
        send("holds records", rows, row -> {
            client.awaitOthers(Held.of(row), true);
            if (client.read(Held.of(row)) != null) {
                throw MemoryDatabase.DUPLICATE.exception();
            }
            client.write(Held.of(row), row);
        });
    }

    @Override
    public void delete(List<HeldRow> rows) throws SQLException {
        change("deletes released rows", rows, stored -> null);
    }

    @Override
    public void markReported(List<HeldRow> rows) throws SQLException {
        change("marks followers as reported", rows, stored -> with(stored, stored.eventId(), stored.state(), true));
    }

    @Override
    public void setState(HeldRow row, HeldRow.State state) throws SQLException {
        change(
                "sets a row to " + state,
                List.of(row),
                stored -> stored.isOpen() ? with(stored, stored.eventId(), state, stored.reported()) : stored);
    }

    @Override
    public void setEventId(HeldRow row, String eventId) throws SQLException {
        change(
                "sets the id of a row",
                List.of(row),
                stored -> with(stored, Optional.of(eventId), stored.state(), stored.reported()));
    }

    private static HeldRow with(HeldRow row, Optional<String> id, HeldRow.State state, boolean reported) {
        return new HeldRow(row.key(), row.position(), row.partition(), row.offset(), id, state, reported, row.heldAt());
    }

    /** A statement waits only for a row that it sees, and then looks at that row again. */
    private void change(String what, List<HeldRow> rows, UnaryOperator<HeldRow> change) throws SQLException {
        send(what, rows, row -> {
            if (stored(row).isPresent()) {
                client.awaitOthers(Held.of(row), true);
            }
            Optional<HeldRow> stored = stored(row);
            if (stored.isPresent()) {
                client.write(Held.of(row), change.apply(stored.get()));
            }
        });
    }

    private Optional<HeldRow> stored(HeldRow row) {
        return Optional.ofNullable((HeldRow) client.read(Held.of(row)))
                .filter(stored -> stored.offset() == row.offset());
    }

    private interface RowWork {
        void run(HeldRow row) throws SQLException;
    }

    private void send(String what, List<HeldRow> rows, RowWork work) throws SQLException {
        if (!rows.isEmpty()) {
            List<String> shown = rows.stream()
                    .map(row -> row.partition() + "@" + row.offset() + " as #" + row.position())
                    .toList();
            client.send(what, shown, () -> {
                for (HeldRow row : rows) {
                    work.run(row);
                }
                return null;
            });
        }
    }
}
