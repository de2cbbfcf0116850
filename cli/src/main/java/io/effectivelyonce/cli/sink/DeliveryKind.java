package io.effectivelyonce.cli.sink;

/**
 * Whether a sink with a delivery table sends requests or emails, with the wording that the CLI's messages use for each.
 */
public enum DeliveryKind {
    REQUEST("request", "response", "the service may have processed it"),
    MAIL("email", "reply", "the mail server may have accepted it");

    private final String noun;
    private final String answer;
    private final String possibleEffect;

    DeliveryKind(String noun, String answer, String possibleEffect) {
        this.noun = noun;
        this.answer = answer;
        this.possibleEffect = possibleEffect;
    }

    public String noun() {
        return noun;
    }

    public String pluralInDoubt() {
        return noun + "s in doubt";
    }

    /** Says why a record's outcome is unknown. */
    public String noClearResponse() {
        return "its " + noun + " has no clear " + answer;
    }

    /** Says what may have happened to a record whose outcome is unknown. */
    public String possibleEffect() {
        return possibleEffect;
    }
}
