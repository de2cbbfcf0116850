package io.effectivelyonce.sink.traits;

/** The sections of the manual that describe how to make a configuration change safely. */
public enum Section {
    CHECKS("docs/reference/cli.md#preview"),
    EVENT_ID("docs/guides/changes.md#change-the-event-id"),
    DECODING("docs/guides/changes.md#change-a-converter-or-a-transform"),
    CLAIMS("docs/guides/changes.md#turn-deduplication-on"),
    VERSION("docs/guides/changes.md#change-the-version"),
    TABLE("docs/guides/changes.md#rename-a-column-or-a-table"),
    INDEX("docs/guides/changes.md#change-an-index"),
    STORED("docs/guides/changes.md#change-the-key-the-server-or-the-dlq"),
    TOPICS("docs/guides/changes.md#add-or-remove-a-topic"),
    GROUP("docs/reference/rest-api.md#change-the-consumer-group"),
    NAME("docs/guides/changes.md#rename-a-connector"),
    UNKNOWN("docs/runbook/dead-letters.md#resolve-emails-and-requests-in-doubt"),
    KAFKA_CLUSTER("docs/runbook/another-cluster.md"),
    MIGRATION("docs/guides/migrating.md");

    public final String link;

    Section(String link) {
        this.link = link;
    }
}
