package io.effectivelyonce.cli.repair.plans;

/** The kinds of keys that a history's records can have. */
enum Keys {
    TEXT,
    STRUCT,
    NONE,
    /** The key says nothing about the row. */
    OF_EVENT;

    String of(Event event) {
        return switch (this) {
            case TEXT -> Integer.toString(event.row());
            case STRUCT -> "{\"id\":" + event.row() + "}";
            case NONE -> null;
            case OF_EVENT -> "event-" + event.number();
        };
    }
}
