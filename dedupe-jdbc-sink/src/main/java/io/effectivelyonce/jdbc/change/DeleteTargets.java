package io.effectivelyonce.jdbc.change;

import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.selector.DeleteTargetCheck;
import io.effectivelyonce.sink.selector.Selector;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;

/** Applies the {@link DeleteTargetCheck} to every value that this sink uses to locate the row to delete. */
public final class DeleteTargets {
    private final JdbcSinkConfig config;
    private final DeleteTargetCheck check;

    public DeleteTargets(JdbcSinkConfig config) {
        this.config = config;
        this.check = config.deleteTargets();
    }

    /** Fails the task if the sink would read a value that Debezium may have made up for a delete. */
    public void checkSelectors(SinkRecord record) {
        if (!check.mayHaveMadeUpValues(record)) {
            return;
        }
        if (config.table().isEmpty()
                && config.statements().stream().noneMatch(each -> each.when().chooses(record))) {
            return;
        }
        config.table().ifPresent(table -> checkRow(record, table));
        for (StatementConfig statement : config.allStatements()) {
            if (statement.when().chooses(record)) {
                check.requireRealValues(record, "statement '" + statement + "'", selectorsOf(statement));
            }
        }
        if (config.claims().isPresent()) {
            check.requireRealValues(
                    record, EventIdOptions.FROM, config.eventId().selectors());
        }
    }

    private void checkRow(SinkRecord record, TableConfig table) {
        if (table.keyMode() == TableConfig.KeyMode.RECORD_VALUE) {
            List<Selector> key =
                    table.keyFields().stream().map(Selector::valueField).toList();
            check.requireRealValues(
                    record, TableModeOptions.PK_FIELDS, key.isEmpty() ? List.of(Selector.parse("value")) : key);
        }
        check.requireRealValues(
                record,
                TableModeOptions.VERSION_FROM,
                table.versioning().map(TableConfig.Versioning::from).stream().toList());
    }

    /** Any parameter may choose a row or an amount. Only an INSERT may keep the whole event or row, as a log does. */
    private static List<Selector> selectorsOf(StatementConfig statement) {
        Stream<Selector> parameters = statement.sql().parameters().stream()
                .flatMap(each ->
                        each instanceof NamedParameter.FromRecord field ? Stream.of(field.selector()) : Stream.empty());
        boolean inserts = statement.sql().verb().equals("INSERT");
        return Stream.concat(parameters, statement.forEach().stream())
                .filter(selector ->
                        !inserts || !List.of("value", "value.before").contains(selector.canonical()))
                .toList();
    }

    /** Fails the task if a delete's own timestamp chooses its table. */
    public void checkTable(Change change) {
        if (change.isDeletion() && !config.hasOneTable()) {
            check.requireTopicOfWrites();
        }
    }
}
