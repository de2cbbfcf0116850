package io.effectivelyonce.sink.traits;

/**
 * The harm that a configuration change does to a sink that has already written data, and the section of the manual that
 * explains how to avoid it.
 */
public enum Harm {
    OTHER_IDS(
            "the sink can no longer deduplicate earlier events, so any that are redelivered or republished are"
                    + " applied again",
            Section.EVENT_ID),
    LATE_CLAIMS(
            "the sink doesn't know that the IDs of earlier events were never stored, so a replay applies them again",
            Section.CLAIMS),
    OTHER_IDEMPOTENCY_KEYS(
            "the service can no longer deduplicate earlier requests, so resending one duplicates its side effect",
            Section.EVENT_ID),
    KEYS_FOR_UNKNOWN_REQUESTS(
            "the sink retries requests in doubt under keys that the service has never seen, which can duplicate their"
                    + " side effects; resolve them before this edit",
            Section.UNKNOWN),
    OTHER_VERSIONS(
            "the stored versions can't be compared with the new ones, so updates can be dropped as stale, or old"
                    + " events can win",
            Section.VERSION),
    OTHER_WRITE_METHOD(
            "the index has documents that were written by the other method, so their updates can be dropped, or old"
                    + " events replace them",
            Section.STORED),
    OTHER_TABLE(
            "unless you rename the table too, its rows stay behind, and updates and deletes miss them", Section.TABLE),
    OTHER_PLACE_OF_VERSIONS(
            "unless you rename it in the database too, the stored versions and deletes stay behind, so old events can"
                    + " win",
            Section.TABLE),
    OTHER_INDEX(
            "unless move-index copies them, the documents stay behind in the old index, and updates and deletes miss them",
            Section.INDEX),
    OTHER_KEY(
            "existing data stays under its old key, so updates write a second copy, and deletes miss it",
            Section.STORED),
    OTHER_DECODING(
            "the same record can get a different ID or key, so earlier events can be applied again, and updates and"
                    + " deletes can miss their rows or documents",
            Section.DECODING),
    OTHER_DELETES("earlier deletes stay in their old form, so deleted data can reappear", Section.STORED),
    OTHER_DATABASE(
            "unless you move the whole database, the sink's state stays behind, so earlier events can be applied"
                    + " again",
            Section.STORED),
    OTHER_SERVER(
            "the new address has none of the sink's latest events, so the sink's state stays behind, and earlier"
                    + " events can be applied again",
            Section.STORED),
    OTHER_HOLDS(
            "unless you rename the table too, its blocked keys stay behind, so later events overtake their dead"
                    + " letters",
            Section.TABLE),
    NO_HOLDS(
            "later events of a key overtake its dead letter, and the task doesn't start while a key is still blocked",
            Section.STORED),
    OTHER_QUEUE("the CLI no longer sees the old DLQ's dead letters, nor your decisions about them", Section.STORED),
    OTHER_CONNECTOR(
            "the new sink doesn't know what the deployed connector has written, so it can repeat or undo events",
            Section.MIGRATION);

    public final String consequence;
    public final Section section;

    Harm(String consequence, Section section) {
        this.consequence = consequence;
        this.section = section;
    }
}
