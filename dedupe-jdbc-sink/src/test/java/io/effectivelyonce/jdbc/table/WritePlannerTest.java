package io.effectivelyonce.jdbc.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableConfig.InsertMode;
import io.effectivelyonce.jdbc.config.TableConfig.KeyMode;
import io.effectivelyonce.jdbc.encoding.NamedValueEncoder;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import io.effectivelyonce.jdbc.table.RowWrite.Kind;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.config.TransformedTopicNames;
import io.effectivelyonce.sink.filter.TypeCondition;
import io.effectivelyonce.sink.json.NulBehavior;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.truncate.Truncates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WritePlannerTest {
    private static final ColumnShape TEXT = new ColumnShape("text", new PostgresType("text"), false, false, true, -1);
    private static final TableDefinition ORDERS = new TableDefinition(
            "orders",
            Map.of("id", TEXT, "v", TEXT),
            List.of("id"),
            List.of(Set.of("id")),
            List.of("id"),
            true,
            false,
            List.of(),
            false,
            false,
            false,
            true,
            Optional.empty());
    private static final RowState MISSING = new RowState(1, false, OptionalLong.empty(), OptionalLong.empty());

    private final List<WritePlanner.Step> steps = new ArrayList<>();

    private WritePlanner planner(InsertMode mode) {
        return new WritePlanner(
                new TableConfig(
                        mode,
                        KeyMode.RECORD_KEY,
                        List.of("id"),
                        null,
                        Set.of(),
                        false,
                        Optional.of(new TableConfig.Deletes(
                                Optional.empty(), new TypeCondition(Selector.parse("value"), Set.of()))),
                        false,
                        Truncates.NONE_LISTED,
                        Optional.empty(),
                        false,
                        false,
                        Optional.of(RecordException.Reaction.REJECT),
                        UnavailableValue.NONE,
                        NulBehavior.KEEP,
                        new NamedValueEncoder(
                                value -> false,
                                /* knowsZone= */ true,
                                /* acceptsNonFinite= */ false,
                                /* acceptsRounding= */ false),
                        List.of(),
                        new TransformedTopicNames(Map.of()),
                        false,
                        false,
                        TransactionPerEvent.AUTO),
                steps);
    }

    private static EncodedChange change(long version, String text) {
        boolean deletion = text == null;
        return new EncodedChange(
                0,
                ORDERS,
                deletion,
                OptionalLong.of(version),
                List.of("id"),
                List.of("1"),
                deletion ? List.of() : List.of("v"),
                deletion ? List.of() : List.of(text),
                List.of(),
                false);
    }

    private List<Kind> kinds() {
        return steps.stream().map(step -> step.write().kind()).toList();
    }

    @Test
    void eachChangeSeesTheResultOfThePreviousOne() {
        WritePlanner planner = planner(InsertMode.UPSERT);
        assertThat(planner.add(change(2, "two"), MISSING)).isEqualTo(Outcome.APPLIED);
        assertThat(planner.add(change(1, "one"), MISSING)).isEqualTo(Outcome.STALE);
        assertThat(planner.add(change(2, "again"), MISSING)).isEqualTo(Outcome.DUPLICATE);
        assertThat(kinds()).containsExactly(Kind.UPSERT);
        assertThat(planner.inserted()).hasSize(1);
    }

    @Test
    void afterADeletionOnlyANewerVersionInsertsTheRowAgain() {
        WritePlanner planner = planner(InsertMode.UPSERT);
        planner.add(change(2, "two"), MISSING);
        planner.add(change(3, null), MISSING);
        assertThat(planner.deleted()).extracting(EncodedChange::version).containsExactly(OptionalLong.of(3));
        assertThat(planner.add(change(2, "two"), MISSING)).isEqualTo(Outcome.STALE);
        assertThat(planner.add(change(4, "four"), MISSING)).isEqualTo(Outcome.APPLIED);
        assertThat(kinds()).containsExactly(Kind.UPSERT, Kind.DELETE, Kind.UPSERT);
        assertThat(planner.inserted()).extracting(EncodedChange::version).containsExactly(OptionalLong.of(2));
    }

    @Test
    void deletingAMissingRowOnlyStoresItsVersion() {
        WritePlanner planner = planner(InsertMode.UPSERT);
        planner.add(change(3, null), MISSING);
        assertThat(steps).isEmpty();
        assertThat(planner.deletesMissingRow()).isTrue();
        assertThat(planner.deleted()).hasSize(1);
    }

    @Test
    void anUpdateWithoutARowIsRejectedWithTheRemedy() {
        assertThatThrownBy(() -> planner(InsertMode.UPDATE).add(change(1, "one"), MISSING))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("there is no row with this key to update");
        assertThat(steps).isEmpty();
    }
}
