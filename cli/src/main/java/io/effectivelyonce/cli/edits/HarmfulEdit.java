package io.effectivelyonce.cli.edits;

/**
 * One line of a report.
 *
 * @param edit the options that differ, with their values unless those can hold a secret
 */
record HarmfulEdit(String edit, String consequence, Section section) {
    HarmfulEdit in(Section other) {
        return new HarmfulEdit(edit, consequence, other);
    }

    boolean hasConsequenceOf(HarmfulEdit other) {
        return consequence.equals(other.consequence);
    }

    @Override
    public String toString() {
        return edit + ": " + consequence + "; see " + section.link;
    }
}
