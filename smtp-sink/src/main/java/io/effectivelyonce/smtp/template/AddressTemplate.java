package io.effectivelyonce.smtp.template;

import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * A template for an address list in header syntax, such as {@code ${name?} <${email}>, archive@example.com}. The
 * template is split into names and addresses before any value is inserted, so a value can't add an address. Only a
 * placeholder that stands alone may be an array of addresses.
 */
public final class AddressTemplate {
    private static final String PLACEHOLDER = "\\$\\{[^}]*+}";

    /** Matches the text up to a comma that is outside of placeholders and quotes. */
    private static final Pattern ENTRY = Pattern.compile("(?:" + PLACEHOLDER + "|\"[^\"]*+\"|[^,])++");

    /**
     * Matches {@code name <address>}. The groups are the name if it is in quotes, the name if it is not, and the
     * address.
     */
    private static final Pattern WITH_NAME =
            Pattern.compile("(?s)(?:\"(.*)\"|(.*?))\\s*<((?:" + PLACEHOLDER + "|[^<>])*+)>");

    private static final Pattern SECOND_ADDRESS = Pattern.compile("[<>@]");

    /** The part of a template between two commas. */
    private interface Entry {
        RecordTemplate address();

        List<Mailbox> render(SinkRecord record, ValueWriter values);
    }

    /** One address, which is left out if it is only an optional placeholder without a value. */
    private record Single(RecordTemplate name, RecordTemplate address) implements Entry {
        @Override
        public List<Mailbox> render(SinkRecord record, ValueWriter values) {
            String text = values.render(address, record).orElse("").strip();
            if (text.isEmpty() && address.placeholders().allMatch(Placeholder::isOptional)) {
                return List.of();
            }
            return List.of(new Mailbox(values.render(name, record).orElse("").strip(), text));
        }
    }

    /** A value that is one address with or without a name, or an array of them. */
    private record Selected(RecordTemplate address, Placeholder placeholder) implements Entry {
        @Override
        public List<Mailbox> render(SinkRecord record, ValueWriter values) {
            if (UnionStructs.unwrap(values.select(placeholder, record)).value() instanceof List<?> elements) {
                return elements.stream()
                        .map(element -> Mailbox.parse(element instanceof String text ? text.strip() : ""))
                        .toList();
            }
            String text = values.render(address, record).orElse("").strip();
            return text.isEmpty() && placeholder.isOptional() ? List.of() : List.of(Mailbox.parse(text));
        }
    }

    private final List<Entry> entries;

    private AddressTemplate(List<Entry> entries) {
        this.entries = entries;
    }

    /**
     * Parses a template, which may be empty.
     *
     * @throws IllegalArgumentException if it is invalid; the message says why
     */
    public static AddressTemplate parse(String template) {
        return new AddressTemplate(ENTRY.matcher(template)
                .results()
                .map(found -> found.group().strip())
                .filter(text -> !text.isEmpty())
                .map(AddressTemplate::entry)
                .toList());
    }

    private static Entry entry(String text) {
        RecordTemplate whole = RecordTemplate.parse(text);
        if (whole.single().isPresent()) {
            return new Selected(whole, whole.single().get());
        }
        Matcher parts = WITH_NAME.matcher(text);
        boolean hasName = parts.matches();
        boolean isQuoted = hasName && parts.group(1) != null;
        RecordTemplate name = RecordTemplate.parse(hasName ? parts.group(isQuoted ? 1 : 2) : "");
        RecordTemplate address = hasName ? RecordTemplate.parse(parts.group(3).strip()) : whole;
        boolean isAddress = address.single().isPresent() || Mailbox.isAddress(address.fill(placeholder -> "x"));
        if (!isAddress
                || (!isQuoted
                        && SECOND_ADDRESS.matcher(name.fill(placeholder -> "")).find())) {
            throw new IllegalArgumentException(
                    "has an entry that is not one address; write it as in shop@example.com or ${name?} <${email}>, with"
                            + " commas between addresses, and quotes around a name that has a comma");
        }
        return new Single(name, address);
    }

    /** Returns how many entries the template has. */
    public int size() {
        return entries.size();
    }

    /** Returns the selectors of the addresses, without those that only fill a display name. */
    public List<Selector> selectors() {
        return entries.stream()
                .flatMap(entry -> entry.address().placeholders())
                .map(Placeholder::selector)
                .toList();
    }

    /**
     * Returns the addresses for a record.
     *
     * @throws RecordException if a value is missing or is no address
     */
    public List<Mailbox> render(SinkRecord record, ValueWriter values) {
        return entries.stream()
                .flatMap(entry -> entry.render(record, values).stream())
                .toList();
    }
}
