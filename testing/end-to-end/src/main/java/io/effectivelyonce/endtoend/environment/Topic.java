package io.effectivelyonce.endtoend.environment;

/** The topics that the two outbox connectors write to, one for each aggregate type. */
public enum Topic {
    ORDERS("order"),
    PRODUCTS("product"),
    EMAILS("email");

    private final String aggregate;

    Topic(String aggregate) {
        this.aggregate = aggregate;
    }

    /** The aggregate type in the outbox. */
    public String aggregate() {
        return aggregate;
    }

    /** The topic's name. */
    public String title() {
        return "outbox.event." + aggregate;
    }
}
