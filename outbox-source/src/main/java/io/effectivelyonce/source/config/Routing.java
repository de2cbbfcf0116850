package io.effectivelyonce.source.config;

import io.effectivelyonce.source.config.Transform.Applies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Traces an outbox change event through the connector's transforms, up to the router that handles it. */
public final class Routing {
    /** The transforms that may have had the record before the router. */
    private final List<Transform> earlier = new ArrayList<>();

    private final List<String> obstacles = new ArrayList<>();
    private List<Transform> later = List.of();
    private Optional<RouterOptions> router = Optional.empty();
    private boolean predicateUnknown;

    /**
     * @param topic the topic that the source assigns to its records
     * @param table the outbox as {@code schema.table}
     */
    public Routing(List<Transform> transforms, String topic, String table) {
        Optional<String> current = Optional.of(topic);
        for (int i = 0; i < transforms.size(); i++) {
            Transform transform = transforms.get(i);
            Applies applies = transform.appliesTo(current, earlier);
            if (applies == Applies.NO) {
                reportSkipped(transform, current.orElse(topic));
            } else if (transform.isRouter() && RouterOptions.of(transform).includes(table)) {
                router = Optional.of(RouterOptions.of(transform));
                later = transforms.subList(i + 1, transforms.size());
                predicateUnknown = applies == Applies.UNKNOWN;
                return;
            } else if (transform.isRouter()) {
                obstacles.add(transform.name() + "." + RouterOptions.TABLES + " doesn't match " + table
                        + ". Remove that option, because this source reads only one table");
                if (applies == Applies.YES && !RouterOptions.of(transform).handsOnOtherTables()) {
                    obstacles.add("That transform drops or rejects the rows of other tables");
                    return;
                }
            } else if (transform.isFilter() && applies == Applies.YES) {
                obstacles.add(transform.name() + " drops the records of the topic " + current.orElse(topic)
                        + ". Remove it from transforms");
                return;
            } else {
                Optional<String> next = current.flatMap(transform::topicAfter);
                current = applies == Applies.YES || next.equals(current) ? next : Optional.empty();
                earlier.add(transform);
            }
        }
    }

    private void reportSkipped(Transform transform, String topic) {
        if (transform.isRouter() || transform.isUnknown()) {
            obstacles.add(transform.name() + ".predicate makes Connect skip that transform for the topic " + topic
                    + ". Remove that option, because this source reads only one table");
        }
    }

    /** The first outbox-smt that may take the rows. */
    public Optional<RouterOptions> router() {
        return router;
    }

    /** Why transforms don't take the rows, each with its fix. */
    public List<String> obstacles() {
        return obstacles;
    }

    /** Whether the router has a predicate that the source can't evaluate. */
    public boolean isPredicateUnknown() {
        return predicateUnknown;
    }

    /** Whether an unknown transform gets the rows first. It may change their columns, or make the events itself. */
    public boolean hasUnknownEarlier() {
        return earlier.stream().anyMatch(Transform::isUnknown);
    }

    /** Whether an unknown transform follows the router. It may decode bytes. */
    public boolean hasUnknownLater() {
        return later.stream().anyMatch(Transform::isUnknown);
    }
}
