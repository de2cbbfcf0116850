package io.effectivelyonce.sink.selector;

/** A selector that can't be parsed; the message includes the position. */
public final class SelectorSyntaxException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    SelectorSyntaxException(String selector, int position, String problem) {
        super("selector '" + selector + "', position " + (position + 1) + ": " + problem);
    }
}
