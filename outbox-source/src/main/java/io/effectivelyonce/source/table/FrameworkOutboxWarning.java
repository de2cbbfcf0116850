package io.effectivelyonce.source.table;

import io.effectivelyonce.source.config.RouterOptions;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A warning that the table is the outbox of a framework (Spring Modulith, CAP or Eventuate) and cannot be polled as
 * configured. The framework is recognised by the names of the columns.
 *
 * @param warning what goes wrong, and the setup that works
 * @param losesEvents whether the configuration loses events for certain while the library runs
 */
public record FrameworkOutboxWarning(String warning, boolean losesEvents) {
    /** Returns the warning for the table, or empty if the table belongs to none of these frameworks. */
    public static Optional<FrameworkOutboxWarning> of(OutboxTable<?> table, SourceConfig config) {
        return springModulith(table).or(() -> cap(table)).or(() -> eventuateWithDatabaseIds(table, config));
    }

    private static Optional<FrameworkOutboxWarning> springModulith(OutboxTable<?> table) {
        if (!has(table, "listener_id", "serialized_event", "publication_date", "completion_date")) {
            return Optional.empty();
        }
        return Optional.of(new FrameworkOutboxWarning(
                table.name() + " is the event publication registry of Spring Modulith, which can't be polled safely."
                        + " Modulith itself completes, deletes or archives a row when its listener returns, and the source"
                        + " may never see that row. Let an @EventListener insert each event into an outbox of your own,"
                        + " and poll that",
                columns(table, "completion_date", "status").anyMatch(table.rows()::tests)));
    }

    private static Optional<FrameworkOutboxWarning> cap(OutboxTable<?> table) {
        if (!has(table, "Version", "Content", "Retries", "Added", "ExpiresAt", "StatusName")) {
            return Optional.empty();
        }
        return Optional.of(new FrameworkOutboxWarning(
                table.name() + " is the table of CAP, which can't be polled safely. CAP itself sends each row and sets"
                        + " its status, and the ExpiresAt of a failed row is the time when CAP deletes it. Let"
                        + " CAP's own Kafka transport publish, and set event.id.from=header.cap-msg-id and"
                        + " event.id.type=text on the sinks",
                columns(table, "ExpiresAt")
                        .anyMatch(column ->
                                table.rows().due().filter(column::equals).isPresent())));
    }

    private static Optional<FrameworkOutboxWarning> eventuateWithDatabaseIds(
            OutboxTable<?> table, SourceConfig config) {
        return config.router()
                .filter(router -> has(table, "dbid", "id", "destination", "headers", "published", "creation_time"))
                .filter(router -> router.column(RouterOptions.ID).equals("id"))
                .map(router -> new FrameworkOutboxWarning(
                        table.name()
                                + " is Eventuate's table with database IDs. With eventuate.outbox.id, Eventuate leaves"
                                + " column id empty, so that every row is invalid. Set " + router.prefix()
                                + RouterOptions.ID + "=dbid and " + SourceOptions.ORDER + "=dbid",
                        false));
    }

    private static boolean has(OutboxTable<?> table, String... names) {
        return columns(table, names).count() == names.length;
    }

    private static Stream<? extends Column> columns(OutboxTable<?> table, String... names) {
        return table.columns().stream().filter(column -> Stream.of(names).anyMatch(column.name()::equalsIgnoreCase));
    }
}
