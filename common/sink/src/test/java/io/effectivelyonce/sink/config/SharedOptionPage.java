package io.effectivelyonce.sink.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.Risk;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;

/**
 * The reference page with the options that several plugins define alike. It is generated from the HTTP sink, which has
 * all of them, and each other plugin's test checks that the page is true of that plugin too.
 */
public final class SharedOptionPage extends OptionFile {
    static final String NAME = "shared-options";

    private static final String INTRODUCTION = """
            # Shared options

            These options have the same meaning in every plugin that links to them. Each plugin's page shows when they are required.
            In the TLS options, `PREFIX` is `https` for the HTTP sink, `elastic.https` for the Elasticsearch sink, and `smtp` for the SMTP sink.

            An *invalid* record goes to the [dead letter queue](../operating/go-live.md#2-deploy) (DLQ). Without a DLQ, it fails the task. Supply passwords through [config providers](deployment.md#secrets).

            ## Connect options

            Connect's own options, such as `topics` and `tasks.max`, work as with any sink. A sink cannot see the worker's defaults, so it requires these in the connector configuration:

            * `key.converter` and `value.converter`
            * `header.converter`, if the sink reads a header
            * `consumer.override.isolation.level`, normally `read_committed`
            """;

    private static final Pattern TLS_PREFIX = Pattern.compile("(elastic\\.https|https|smtp)\\.(?=ssl\\.|ca\\.)");

    private static final List<Section> SECTIONS = List.of(
            new Section("Choosing events", "when\\..*"),
            new Section("Event IDs", "event\\.id\\.(from|type)|behavior\\.on\\.missing\\.id"),
            new Section("Duplicates", "duplicates\\..*"),
            new Section("Accepting a change", "previous\\.(name|event\\.id\\..*|.*converter|transforms)"),
            new Section("Retries", "retry\\.(backoff\\..*|timeout\\.ms)|record\\.max\\.attempts"),
            new Section("Dead letters and monitoring", "redrive\\.dead\\.letters|offset\\.notes"),
            new Section("Delivery table", "delivery\\.(table\\.create|consumer|connection\\..*|retention\\.ms)"),
            new Section("Templates", "template\\.(locale|timezone|currency)"),
            new Section("OAuth 2", "oauth2\\.(client\\..*|token\\.url|token\\.property)"),
            new Section("TLS", "PREFIX\\..*"));

    /** {@code names} is a regular expression for the headings of the section's options. */
    private record Section(String title, String names) {
        boolean has(ConfigKey key) {
            return heading(key).matches(names);
        }
    }

    public SharedOptionPage(ConfigDef httpOptions) {
        super(NAME, ".md", text(httpOptions));
    }

    /**
     * The options that a plugin's page leaves to this page, although this page describes them differently or not at
     * all.
     */
    public static List<String> misstated(ConfigDef options) throws IOException {
        if (System.getProperty("docs.write") != null) {
            return List.of(); // the HTTP sink's test may not have written the page yet
        }
        String page = Files.readString(file(NAME + ".md"));
        return inOrder(options).stream()
                .filter(key -> has(key) && !key.name.equals(Risk.OPTION) && !page.contains(entry(key)))
                .map(key -> key.name)
                .toList();
    }

    static boolean has(ConfigKey key) {
        return key.name.equals(Risk.OPTION) || SECTIONS.stream().anyMatch(section -> section.has(key));
    }

    static String heading(ConfigKey key) {
        return withoutTlsPrefix(key.name);
    }

    private static String text(ConfigDef options) {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        for (Section section : SECTIONS) {
            page.append("\n## ").append(section.title()).append("\n");
            inOrder(options).stream().filter(section::has).forEach(key -> page.append(entry(key)));
        }
        return page.append("\n## Risks\n").append(entry(allRisks())).toString();
    }

    /** No plugin has all risks, so their option isn't taken from the HTTP sink. */
    private static ConfigKey allRisks() {
        ConfigDef options = new ConfigDef();
        Risk.define(new OptionGroup(options, "Risks"), List.of(Risk.values()));
        return options.configKeys().get(Risk.OPTION);
    }

    private static String entry(ConfigKey key) {
        return withoutTlsPrefix(OptionPage.entry(key, Map.of()));
    }

    private static String withoutTlsPrefix(String text) {
        return TLS_PREFIX.matcher(text).replaceAll("PREFIX.");
    }
}
