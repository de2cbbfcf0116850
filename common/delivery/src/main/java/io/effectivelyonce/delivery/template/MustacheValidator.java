package io.effectivelyonce.delivery.template;

import com.samskivert.mustache.Mustache;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rejects a template that would otherwise fail on the first record, or reach the recipient with unfilled placeholders.
 */
final class MustacheValidator implements Mustache.Visitor {
    private static final int MAX_DEPTH = 500;
    private static final Pattern SECTION_TAG = Pattern.compile("\\{\\{\\s*+[#^$/]");

    private final MustacheNames names;

    MustacheValidator(MustacheNames names) {
        this.names = names;
    }

    /** The library visits and renders sections recursively, so very deep ones would overflow the stack. */
    static void checkDepth(String source) {
        Matcher tag = SECTION_TAG.matcher(source);
        int depth = 0;
        while (tag.find()) {
            depth += tag.group().endsWith("/") ? -1 : 1;
            if (depth > MAX_DEPTH) {
                throw new IllegalArgumentException(
                        "has more than " + MAX_DEPTH + " nested sections; write them one after another");
            }
        }
    }

    @Override
    public void visitText(String text) {
        if (text.contains("{{")) {
            throw new IllegalArgumentException("has a tag that is not closed; write it as in {{value.name}}");
        }
        if (text.contains("${")) {
            throw new IllegalArgumentException(
                    "has a placeholder with ${, which isn't supported here; write it as in {{value.name}}");
        }
    }

    @Override
    public void visitVariable(String name) {
        refuseFormat(name);
        check(name);
    }

    @Override
    public boolean visitSection(String name) {
        check(name);
        return true;
    }

    @Override
    public boolean visitInvertedSection(String name) {
        refuseFormat(name);
        return visitSection(name);
    }

    @Override
    public boolean visitInclude(String name) {
        throw new IllegalArgumentException(
                "refers to the template '" + name + "', which isn't supported; paste its text");
    }

    @Override
    public boolean visitParent(String name) {
        return visitInclude(name);
    }

    @Override
    public boolean visitBlock(String name) {
        return true;
    }

    private static void refuseFormat(String name) {
        if (Format.ofTag(name).isPresent()) {
            throw new IllegalArgumentException("has {{" + name + "}}; write it as in {{#" + name + "}}{{name}}{{/"
                    + name + "}}, or write {{value." + name + "}} for a field of that name");
        }
    }

    private void check(String name) {
        if (name.contains("{") || name.contains("}")) {
            throw new IllegalArgumentException(
                    "has a brace inside of the tag '" + name + "'; write it as in {{value.name}}");
        }
        if (!name.equals(".")) {
            names.fetcher(name);
        }
    }
}
