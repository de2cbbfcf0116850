package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.event.EventTimeExtractor;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.row.RowChangeConverter;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.event.EventIdExtractor;
import io.effectivelyonce.sink.filter.FilteredTypeLog;
import io.effectivelyonce.sink.filter.TypeMatcher;
import io.effectivelyonce.sink.selector.QuotedText;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.ShadowedFieldWarning;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.connect.sink.SinkRecord;

/** Converts a record to the statements that match it, with their arguments, or in table mode to the change of a row. */
public final class JdbcRecordConverter implements RecordConverter<JdbcEvent> {

    private final List<StatementConfig> statements;
    private final List<TypeMatcher> matchers;
    private final Optional<RowChangeConverter> rows;
    private final EventIdExtractor ids;
    private final boolean needsId;
    private final Optional<EventTimeExtractor> time;
    private final boolean needsTime;
    private final Reaction onMissingId;
    private final Optional<Reaction> onUnmatched;
    private final ShadowedFieldWarning shadowed;
    private final FilteredTypeLog filtered = new FilteredTypeLog("statements.NAME.when.in");

    public JdbcRecordConverter(JdbcSinkConfig config) {
        this.statements = config.statements();
        this.matchers = statements.stream().map(StatementConfig::newMatcher).toList();
        this.rows = config.table().map(RowChangeConverter::new);
        this.ids = config.eventId();
        this.needsId = config.claims().isPresent();
        this.time = config.eventTime();
        this.needsTime = config.claims().flatMap(ClaimsConfig::retention).isPresent();
        this.onMissingId = config.onMissingId();
        this.onUnmatched = config.onUnmatched();
        this.shadowed = new ShadowedFieldWarning(
                ":%s", statements.stream().map(each -> each.sql().toString()).collect(Collectors.joining(" ")));
    }

    @Override
    public Conversion<JdbcEvent> convert(SinkRecord record) {
        List<StatementConfig> matching = matching(record);
        Optional<RowChange> row = rows.flatMap(reader -> reader.read(record));
        if (matching.isEmpty() && row.isEmpty()) {
            return rows.filter(reader -> reader.repeatsDeletion(record)).isPresent()
                    ? new Filtered<>()
                    : unmatched(record);
        }
        Optional<EventId> id = needsId ? ids.read(record) : unclaimedId(record, matching);
        if (needsId && id.isEmpty()) {
            throw new RecordException(
                    onMissingId,
                    "the record has no event id in " + ids.places() + ids.hint(record)
                            + "; let the producer send one and let no transform remove it, or set event.id.from to where"
                            + " it is. For topics without ids set event.id.from=topic,partition,offset");
        }
        List<StatementRun> runs = new ArrayList<>();
        for (StatementConfig statement : matching) {
            for (SelectedValue item : statement.items(record)) {
                List<SelectedValue> arguments = StatementArguments.of(statement, record, item, id);
                warnOfShadowedFields(statement, arguments, record);
                runs.add(new StatementRun(statement, arguments, statement.sortKey(record, item)));
            }
        }
        JdbcEvent event = new JdbcEvent(id, time(record, id), runs, row);
        return new Converted<>(event, event.memory());
    }

    private void warnOfShadowedFields(StatementConfig statement, List<SelectedValue> arguments, SinkRecord record) {
        List<NamedParameter> parameters = statement.sql().parameters();
        for (int i = 0; i < parameters.size(); i++) {
            shadowed.check(parameters.get(i).toString(), arguments.get(i), record);
        }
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

    /** Without claims, the id identifies nothing unless a statement binds it, so it needn't be valid. */
    private Optional<EventId> unclaimedId(SinkRecord record, List<StatementConfig> matching) {
        try {
            return ids.select(record);
        } catch (RecordException error) {
            if (matching.stream().anyMatch(each -> each.sql().parameters().contains(new NamedParameter.ClaimedId()))) {
                throw error;
            }
            return Optional.empty();
        }
    }

    /** If claims don't need the time, it is only used for metrics, and a record without one is valid. */
    private Optional<Instant> time(SinkRecord record, Optional<EventId> id) {
        try {
            return time.map(extractor -> extractor.of(record, id.flatMap(EventId::asUuid)));
        } catch (RecordException error) {
            if (needsTime) {
                throw error;
            }
            return Optional.empty();
        }
    }

    private Conversion<JdbcEvent> unmatched(SinkRecord record) {
        if (onUnmatched.isEmpty()) {
            statements.forEach(statement -> filtered.add(record, statement.when()));
            return new Filtered<>();
        }
        throw new RecordException(
                onUnmatched.get(),
                rows.isPresent()
                        ? "the record is a tombstone, and " + TableModeOptions.DELETE_ENABLED
                                + " is false; set it to true, or behavior.on.unmatched=ignore"
                        : "no statement matches this record" + quotesAroundType(record)
                                + "; add its kind to a statements.NAME.when.in, or set"
                                + " behavior.on.unmatched=ignore");
    }

    private String quotesAroundType(SinkRecord record) {
        return statements.get(0).when().typeOf(record).map(QuotedText::hint).orElse("");
    }
}
