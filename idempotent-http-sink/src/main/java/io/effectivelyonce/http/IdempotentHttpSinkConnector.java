package io.effectivelyonce.http;

import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.core.config.UnresolvedReferences;
import io.effectivelyonce.core.config.ValidatedConfig;
import io.effectivelyonce.http.config.Aliases;
import io.effectivelyonce.http.config.ConfigWarnings;
import io.effectivelyonce.http.config.DeletionTarget;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.config.HttpSinkOptions;
import io.effectivelyonce.http.config.PastedConfig;
import io.effectivelyonce.http.config.RequestOptions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;

/**
 * Sends each record as one HTTP request, with its event id as idempotency key, so that a replayed record has no second effect. For receivers
 * without idempotency keys, a table in PostgreSQL records which requests were sent.
 *
 * <p>Guarantees: an offset is committed only after its record has an outcome; during an outage of the receiver all records wait; an invalid record
 * doesn't affect others and is handled by Connect's {@code errors.tolerance}; records with the same key are sent in order.
 */
public final class IdempotentHttpSinkConnector extends SinkConnector {
    private Map<String, String> props = Map.of();

    @Override
    public void start(Map<String, String> props) {
        this.props = Map.copyOf(props);
    }

    @Override
    public Class<? extends Task> taskClass() {
        return IdempotentHttpSinkTask.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return Collections.nCopies(maxTasks, props);
    }

    @Override
    public void stop() {
        // nothing runs here: the tasks do the work
    }

    @Override
    public ConfigDef config() {
        return HttpSinkOptions.definitions();
    }

    @Override
    public Config validate(Map<String, String> configured) {
        Map<String, String> props = Aliases.replaceIn(configured);
        ValidatedConfig validated =
                new ValidatedConfig(HttpSinkOptions.definitions().validate(props));
        validated.problems(
                new Misspellings(HttpSinkOptions.keys(), HttpSinkOptions::isKnownElsewhere, HttpSinkOptions.families())
                        .in(props));
        UnresolvedReferences.in(props, HttpSinkOptions.keys()::contains).forEach(validated::problemInstead);
        HttpSinkConfig.problems(configured).forEach((key, message) -> {
            if (!validated.hasProblem(key)) {
                validated.problem(key, message);
            }
        });
        validated.problems(PastedConfig.problems(configured));
        if (!validated.hasProblem(RequestOptions.URL)) {
            validated.problems(DeletionTarget.problems(props));
        }
        if (!validated.hasProblems()) {
            HttpSinkConfig config = new HttpSinkConfig(props);
            ConfigWarnings.log(config, props);
            if (config.connectionValidate()) {
                validated.problems(new ReceiverValidator(config).problems());
            }
        }
        Aliases.given(configured).forEach((alias, option) -> {
            if (configured.get(option) == null) {
                validated.move(option, alias);
            }
        });
        return validated.config();
    }

    @Override
    public String version() {
        return PluginVersion.get();
    }
}
