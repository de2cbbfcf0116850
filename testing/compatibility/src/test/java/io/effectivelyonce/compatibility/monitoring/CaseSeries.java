package io.effectivelyonce.compatibility.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A series of alert-cases.yml, which explains the values.
 *
 * @param selector the metric with its labels
 * @param values the normal value and the value in the incident, or only one for both
 */
record CaseSeries(String selector, List<?> values) {
    private static final String ABSENT = "_";
    private static final String STALE = "stale";
    private static final String WORKER = "worker";
    private static final String OTHER_WORKER = "other-worker";

    /** The series as promtool's input, with a sample for each minute. A moving task has two series. */
    List<Map<String, String>> input(Disturbance disturbance, int incident, int end) {
        List<Map<String, String>> input = new ArrayList<>();
        for (String instance : instances(disturbance)) {
            List<String> samples = new ArrayList<>();
            String previous = ABSENT;
            for (int minute = 0; minute <= end; minute++) {
                String sample = scrape(instance, disturbance, incident, minute);
                // Prometheus marks the end of a series, unless it is down itself.
                boolean isMarked = disturbance != Disturbance.PROMETHEUS_DOWN || !disturbance.lastsAt(minute);
                samples.add(sample.equals(ABSENT) && !previous.equals(ABSENT) && isMarked ? STALE : sample);
                previous = sample;
            }
            input.add(Map.of("series", labelled(instance), "values", String.join(" ", samples)));
        }
        return input;
    }

    private List<String> instances(Disturbance disturbance) {
        if (isOfStatus()) {
            return List.of("cron");
        }
        if (isOfPostgres()) {
            return List.of("postgres");
        }
        return disturbance == Disturbance.TASK_MOVE ? List.of(WORKER, OTHER_WORKER) : List.of(WORKER);
    }

    private String labelled(String instance) {
        String labels = "instance=\"" + instance + "\"";
        if (!isUp() && !isOfStatus() && !isOfPostgres()) {
            labels += ", job=\"connect\"";
        }
        return selector.contains("{") ? selector.replace("{", "{" + labels + ", ") : selector + "{" + labels + "}";
    }

    private String scrape(String instance, Disturbance disturbance, int incident, int minute) {
        if (valueAt(incident, minute).equals("-")) {
            return ABSENT;
        }
        String undisturbed = Long.toString(number(incident, minute));
        if (minute < Disturbance.BEGIN) {
            return instance.equals(OTHER_WORKER) && isOfConnector() ? ABSENT : undisturbed;
        }
        return switch (disturbance) {
            case NONE -> undisturbed;
            case MISSED_SCRAPE -> disturbance.lastsAt(minute) ? ofFailedScrape() : undisturbed;
            case TARGET_DISAPPEARS, PROMETHEUS_DOWN -> disturbance.lastsAt(minute) ? ABSENT : undisturbed;
            case WORKER_RESTART -> isOfPostgres() ? undisturbed : sinceRestart(incident, minute);
            case TASK_MOVE -> {
                if (!isOfConnector()) {
                    yield undisturbed;
                }
                yield instance.equals(WORKER) || disturbance.lastsAt(minute) ? ABSENT : begunAgain(incident, minute);
            }
        };
    }

    private String ofFailedScrape() {
        return isUp() ? "0" : ABSENT;
    }

    private String sinceRestart(int incident, int minute) {
        if (minute == Disturbance.BEGIN) {
            return ofFailedScrape();
        }
        if (selector.equals("process_start_time_seconds")) {
            return Long.toString(number(incident, minute) + 1);
        }
        return Disturbance.WORKER_RESTART.lastsAt(minute) && !isUp() ? ABSENT : begunAgain(incident, minute);
    }

    /** A new counter lacks what was counted before the disturbance. */
    private String begunAgain(int incident, int minute) {
        long lost = selector.contains("_total") ? number(incident, Disturbance.BEGIN - 1) : 0;
        return Long.toString(number(incident, minute) - lost);
    }

    private long number(int incident, int minute) {
        Object value = valueAt(incident, minute);
        if (value instanceof List<?> repeated) {
            return Long.parseLong(
                    repeated.get((minute - incident) % repeated.size()).toString());
        }
        long number = Long.parseLong(value.toString());
        if (!value.toString().startsWith("+")) {
            return number;
        }
        return minute < incident ? number * minute : number(incident, incident - 1) + number * (minute - incident + 1);
    }

    private Object valueAt(int incident, int minute) {
        return values.get(minute < incident ? 0 : values.size() - 1);
    }

    private boolean isUp() {
        return selector.startsWith("up{");
    }

    private boolean isOfStatus() {
        return selector.startsWith("effectively_once_");
    }

    private boolean isOfPostgres() {
        return selector.startsWith("pg_") || selector.contains("job=\"postgres\"");
    }

    /** Whether a worker exports the series for a connector or a task, so that it moves with them. */
    private boolean isOfConnector() {
        return !isOfStatus() && (selector.contains("connector=") || selector.startsWith("debezium_"));
    }
}
