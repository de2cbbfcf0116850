package io.effectivelyonce.jdbc.change;

import io.effectivelyonce.core.memory.SizeEstimator;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.config.StatementOptions;
import io.effectivelyonce.jdbc.encoding.LocalTimestamps;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.ChildIds;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.json.ClaimCheckMarkers;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.selector.LostBytes;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;

/** Selects from a record the values for the parameters of a statement. */
final class StatementArguments {
    private StatementArguments() {}

    /**
     * Returns the values in the order of the statement's parameters.
     *
     * @param position the index of the item in the array of {@code for.each}
     */
    static List<SelectedValue> of(
            StatementConfig statement, SinkRecord record, SelectedValue item, int position, Optional<EventId> id) {
        List<SelectedValue> arguments =
                new ArrayList<>(statement.sql().parameters().size());
        for (NamedParameter parameter : statement.sql().parameters()) {
            SelectedValue argument = parameter instanceof NamedParameter.FromRecord place
                    ? place.selector().select(record, item)
                    : id.map(known -> SelectedValue.of(
                                    Schema.STRING_SCHEMA, idText(statement, parameter, known, position)))
                            .orElse(SelectedValue.missing());
            if (!argument.present() && parameter instanceof NamedParameter.FromRecord place) {
                place.selector().requireFields(record, item);
            }
            if (!argument.present() && !statement.mayBeMissing().contains(parameter)) {
                throw missing(statement, parameter, record, item);
            }
            if (statement.unavailable().occursInValue(argument.value())) {
                throw unavailable(statement, parameter);
            }
            if (statement.unavailable().markers().occursInValue(argument.value())) {
                throw ClaimCheckMarkers.fault("statement '" + statement.name() + "', parameter :" + parameter);
            }
            if (parameter instanceof NamedParameter.FromRecord place
                    && mayIdentifyRow(place.selector().root())) {
                LostBytes.refuseInDatabase(place.selector(), argument);
            }
            boolean isKey = LocalTimestamps.isLocal(argument.schema()) && isInKey(parameter, record);
            arguments.add(isKey ? LocalTimestamps.asKey(argument) : argument);
        }
        return arguments;
    }

    /** Debezium puts the columns of a row's primary key into both the record's key and its value. */
    private static boolean isInKey(NamedParameter parameter, SinkRecord record) {
        if (!(parameter instanceof NamedParameter.FromRecord place)) {
            return false;
        }
        // In Debezium's envelope, the column is the last part of the name, as in after.id.
        String name = place.selector().canonical();
        return place.selector().root() == SelectorRoot.KEY
                || Selector.fieldNames(record.key()).stream().anyMatch(field -> name.endsWith("." + field));
    }

    private static String idText(StatementConfig statement, NamedParameter parameter, EventId id, int position) {
        if (parameter instanceof NamedParameter.ChildId child) {
            OptionalInt element = statement.forEach().isPresent() ? OptionalInt.of(position) : OptionalInt.empty();
            return ChildIds.of(id, child.label(), element).toString();
        }
        return id.text();
    }

    /** Returns the approximate size of the arguments that are the same for all elements of {@code for.each}. */
    static long repeatedBytes(StatementConfig statement, SinkRecord record, SizeEstimator sizes) {
        sizes.reset();
        for (NamedParameter parameter : statement.sql().parameters()) {
            if (parameter instanceof NamedParameter.FromRecord place
                    && place.selector().root() != SelectorRoot.ITEM) {
                sizes.add(null, place.selector().select(record).value());
            }
        }
        return sizes.json();
    }

    private static boolean mayIdentifyRow(SelectorRoot root) {
        return root == SelectorRoot.KEY || root == SelectorRoot.HEADER;
    }

    private static RecordException missing(
            StatementConfig statement, NamedParameter parameter, SinkRecord record, SelectedValue item) {
        Optional<String> nearMiss = parameter instanceof NamedParameter.FromRecord place
                ? place.selector().nearMiss(record, item)
                : Optional.empty();
        return new RecordException(
                "the record has no " + parameter + ", which statement '" + statement.name() + "' binds"
                        + (record.value() == null ? " (its value is null, a tombstone)" : "") + "; "
                        + nearMiss.orElse("repair the record, or list the parameter in "
                                + StatementOptions.mayBeMissingOf(statement.name()) + " to bind NULL"));
    }

    private static RecordException unavailable(StatementConfig statement, NamedParameter parameter) {
        return new RecordException("statement '" + statement.name() + "', parameter :" + parameter
                + ": the record has Debezium's placeholder instead of an unchanged TOAST value. Set REPLICA IDENTITY"
                + " FULL on the source table, or make the statement test for the placeholder, as in"
                + " coalesce(nullif(:name::text, '__debezium_unavailable_value'), name), without the cast on MySQL."
                + " To store it, set "
                + UnavailableValue.OPTION
                + " to an empty value");
    }
}
