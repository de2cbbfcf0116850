package io.effectivelyonce.benchmarks.values;

import java.util.LinkedHashMap;
import java.util.Map;

/** Templates of the HTTP sink whose results are just below the limit, or far above it, with records that give them. */
final class LargeBodies {
    /** @param members the record's JSON without its braces */
    record Example(Map<String, String> options, String members) {}

    private static final String TEXT = "template.text";
    private static final String BODY = "request.body";
    private static final String FORMAT = "request.body.format";
    private static final String KEY_FIELD = "idempotency.key.body.field";
    private static final String REPEATED = "{{#lines}}{{value.text}}{{/lines}}";
    private static final String NESTED = "{{#lines}}{{#value.lines}}%s{{/value.lines}}{{/lines}}";
    private static final int LINE = 10_000;

    private LargeBodies() {}

    static Map<String, Example> all() {
        Map<String, Map<String, String>> uses = new LinkedHashMap<>();
        uses.put("text", Map.of(TEXT, REPEATED, FORMAT, "string", BODY, "${template.text}"));
        uses.put("JSON", Map.of(TEXT, REPEATED));
        uses.put("JSON with a key", Map.of(TEXT, REPEATED, KEY_FIELD, "key"));
        uses.put("form", Map.of(TEXT, REPEATED, FORMAT, "form", BODY, "text=${template.text}", KEY_FIELD, "key"));
        int lines = (int) (Runtime.getRuntime().maxMemory() / 8 / LINE) - 1;
        Map<String, Example> all = new LinkedHashMap<>();
        uses.forEach((use, options) -> {
            all.put("largest " + use, new Example(options, members(lines, "x".repeat(LINE))));
            all.put("largest " + use + " of \u20ac", new Example(options, members(lines, "\u20ac".repeat(LINE / 2))));
            all.put("largest " + use + " of escapes", new Example(options, members(lines, "\\u0001".repeat(LINE))));
        });
        all.put("4 million objects", new Example(json("{\"a\":1},", "{}"), members(2_000, "")));
        all.put("most parsed objects", new Example(json("{\"a\":1},", "{}"), members(700, "")));
        all.put(
                "largest parsed texts",
                new Example(
                        Map.of(
                                "template.json",
                                "[{{#lines}}\"{{value.text}}\",{{/lines}}0]",
                                TEXT,
                                "",
                                BODY,
                                "{\"all\": \"${template.json}\"}",
                                KEY_FIELD,
                                "key"),
                        members(lines - 10, "x".repeat(LINE))));
        all.put("nested loops", new Example(Map.of(TEXT, NESTED.formatted("{{.}} and so on")), members(5_000, "")));
        all.put("empty loops", new Example(Map.of(TEXT, NESTED.formatted("")), members(150_000, "")));
        return all;
    }

    private static Map<String, String> json(String element, String last) {
        return Map.of(
                "template.json",
                "[" + NESTED.formatted(element) + last + "]",
                TEXT,
                "",
                BODY,
                "{\"all\": \"${template.json}\"}");
    }

    static String members(int lines, String text) {
        return "\"text\":\"" + text + "\",\"lines\":[" + "1,".repeat(lines - 1) + "1]";
    }
}
