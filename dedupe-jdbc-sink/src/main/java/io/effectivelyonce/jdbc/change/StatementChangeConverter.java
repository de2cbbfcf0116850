package io.effectivelyonce.jdbc.change;

import io.effectivelyonce.core.memory.SizeEstimator;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.filter.FilteredTypeLog;
import io.effectivelyonce.sink.filter.TypeMatcher;
import io.effectivelyonce.sink.selector.QuotedText;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.ShadowedFieldCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.connect.sink.SinkRecord;

/** Converts a record to the executions of the statements that match it, with their arguments. */
final class StatementChangeConverter implements ChangeConverter {
    private final List<StatementConfig> statements;
    private final List<StatementConfig> fallbacks;

    /** The matcher of each statement, in the order of the statements. */
    private final List<TypeMatcher> matchers;

    /** What happens to a record that no statement matches; empty to ignore it. */
    private final Optional<Reaction> onUnmatched;

    private final ShadowedFieldCheck shadowed;
    private final SizeEstimator sizes = new SizeEstimator();
    private final FilteredTypeLog filtered = new FilteredTypeLog("statements.NAME.when.in");

    StatementChangeConverter(JdbcSinkConfig config) {
        this.statements = config.statements();
        this.fallbacks = config.fallbacks();
        this.onUnmatched = config.onUnmatched();
        this.matchers = statements.stream()
                .map(statement -> statement.newMatcher(onUnmatched.orElse(Reaction.REJECT)))
                .toList();
        this.shadowed = new ShadowedFieldCheck(
                ":%s",
                config.allStatements().stream()
                        .map(each -> each.sql().toString())
                        .collect(Collectors.joining(" ")),
                config.acceptsShadowedFields());
    }

    @Override
    public Optional<Match> match(SinkRecord record) {
        List<StatementConfig> matching = matching(record);
        if (!matching.isEmpty()) {
            return Optional.of(new MatchingStatements(record, matching));
        }
        if (onUnmatched.isPresent()) {
            throw new RecordException(
                    onUnmatched.get(),
                    "no statement matches this record" + quotesAroundType(record)
                            + "; add its type to a statements.NAME.when.in, or set behavior.on.unmatched=ignore");
        }
        statements.forEach(statement -> filtered.add(record, statement.when()));
        return Optional.empty();
    }

    private List<StatementConfig> matching(SinkRecord record) {
        List<StatementConfig> matching = new ArrayList<>(statements.size());
        for (int i = 0; i < statements.size(); i++) {
            if (matchers.get(i).matches(record)) {
                matching.add(statements.get(i));
            }
        }
        return matching;
    }

    private String quotesAroundType(SinkRecord record) {
        return statements.get(0).when().typeOf(record).map(QuotedText::hint).orElse("");
    }

    private final class MatchingStatements implements Match {
        private final SinkRecord record;
        private final List<StatementConfig> matching;

        MatchingStatements(SinkRecord record, List<StatementConfig> matching) {
            this.record = record;
            this.matching = matching;
        }

        @Override
        public Change toChange(Optional<EventId> id) {
            List<StatementRun> runs = bind(matching, id, sizes);
            if (fallbacks.isEmpty()) {
                return new Change.Executions(runs);
            }
            // A writer's thread binds the fallbacks, so it can't use the task thread's estimator.
            Fallbacks unbound = new Fallbacks(fallbacks, record, chosen -> bind(chosen, id, new SizeEstimator()));
            return new Change.Executions(runs, Optional.of(unbound));
        }

        private List<StatementRun> bind(List<StatementConfig> chosen, Optional<EventId> id, SizeEstimator sizes) {
            List<StatementRun> runs = new ArrayList<>();
            for (StatementConfig statement : chosen) {
                List<SelectedValue> items = statement.items(record);
                long repeatedBytes = items.size() > 1 ? StatementArguments.repeatedBytes(statement, record, sizes) : 0;
                for (int position = 0; position < items.size(); position++) {
                    SelectedValue item = items.get(position);
                    List<SelectedValue> arguments = StatementArguments.of(statement, record, item, position, id);
                    refuseShadowedFields(statement, arguments, record);
                    runs.add(new StatementRun(statement, arguments, statement.sortKey(record, item), repeatedBytes));
                }
            }
            return runs;
        }

        @Override
        public boolean bindsId() {
            return matching.stream().anyMatch(each -> each.sql().bindsEventId());
        }
    }

    private void refuseShadowedFields(StatementConfig statement, List<SelectedValue> arguments, SinkRecord record) {
        List<NamedParameter> parameters = statement.sql().parameters();
        for (int i = 0; i < parameters.size(); i++) {
            shadowed.check(parameters.get(i).toString(), arguments.get(i), record);
        }
    }
}
