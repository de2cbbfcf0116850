package io.effectivelyonce.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DebeziumObservationTest {
    private static final Duration MAX_AGE = Duration.ofSeconds(200);
    private static final Instant NOW = Instant.EPOCH;

    /** An offset is written as its age in seconds and its position in the log. */
    private static final Pattern OFFSET = Pattern.compile("(-?\\d+)@(\\d+)( snapshot)?");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                           | before         | after                | topics               | state   | attention
            commit during the watch          | none           | 5@2                  | silent               | RUNNING | false
            recent offset among old ones     | 900@1          | 900@1 5@2            | grown recent earlier | RUNNING | false
            offset at the limit              | none           | 200@1                | silent               | RUNNING | false
            offset ahead of the clock        | none           | -900@1               | silent               | RUNNING | false
            stream begins during the watch   | none           | starting             | silent               | RUNNING | false
            rows arrive just after a resume  | none           | none                 | grown                | RUNNING | false
            heartbeat just after a resume    | none           | none                 | recent               | RUNNING | false
            old offset just after a resume   | 900@1          | 900@1                | grown recent         | RUNNING | false
            snapshot is being written        | 900@1 snapshot | 900@1 snapshot       | grown                | RUNNING | false
            snapshot follows heartbeats      | 900@1 snapshot | 900@1 snapshot       | grown earlier        | RUNNING | false
            offset beyond the limit          | 201@1          | 201@1                | silent               | STUCK   | true
            producer waits for a topic       | none           | none                 | silent               | STUCK   | true
            snapshot waits for a topic       | 900@1 snapshot | 900@1 snapshot       | silent               | STUCK   | true
            heartbeats have ended            | 900@1          | 900@1                | earlier              | STUCK   | true
            backlog has stopped moving       | 900@1 800@2    | 900@1 800@2          | earlier              | STUCK   | true
            heartbeats pass a waiting record | none           | none                 | grown recent earlier | STUCK   | true
            offset stands still              | 900@1          | 900@1                | grown recent earlier | BEHIND  | true
            rare heartbeats with one offset  | 900@1 900@1    | 900@1 900@1          | recent earlier       | BEHIND  | true
            backlog moves during the watch   | 900@1          | 800@2                | grown recent earlier | BEHIND  | false
            backlog moved before the watch   | 900@1 800@2    | 900@1 800@2          | recent earlier       | BEHIND  | false
            large transaction moves          | 900@1          | 900@2                | grown earlier        | BEHIND  | false
            backlog follows a snapshot       | 900@1 snapshot | 900@1 snapshot 800@2 | grown recent earlier | BEHIND  | false
            """)
    void judgesProgress(
            String title, String before, String after, String topics, Health.State state, boolean needsAttention) {
        Health health = verdict(before, after, topics).orElse(new Health(Health.State.RUNNING, "", ""));

        assertThat(health.state()).as(title).isEqualTo(state);
        assertThat(!health.fix().isEmpty()).as(title).isEqualTo(needsAttention);
    }

    @Test
    void namesMissingTopic() {
        assertThat(verdict("none", "none", "silent", "parcels").orElseThrow().why())
                .isEqualTo("it has committed no offset for at least 3 min, and the topic parcels doesn't exist");
    }

    @Test
    void showsAgeOfMovingOffset() {
        Health health = verdict("900@1", "900@1 600@2", "grown earlier").orElseThrow();

        assertThat(health.why()).isEqualTo("its offset is 10 min behind the database, and is moving");
        assertThat(health.isAlwaysShown()).isTrue();
    }

    private static Optional<Health> verdict(String before, String after, String topics, String... missing) {
        DebeziumObservation.Topics seen = new DebeziumObservation.Topics(
                topics.contains("grown"), topics.contains("recent"), topics.contains("earlier"), List.of(missing));
        return new DebeziumObservation(MAX_AGE, sample(before), sample(after), seen).verdict();
    }

    private static OffsetSample sample(String text) {
        List<DebeziumOffset> offsets = OFFSET.matcher(text)
                .results()
                .map(found -> new DebeziumOffset(
                        NOW.minusSeconds(Long.parseLong(found.group(1))),
                        Long.parseLong(found.group(2)),
                        found.group(3) != null))
                .toList();
        return new OffsetSample(offsets, NOW, text.equals("starting"));
    }
}
