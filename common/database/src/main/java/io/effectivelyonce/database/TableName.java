package io.effectivelyonce.database;

import io.effectivelyonce.core.config.ParsingValidator;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;

/**
 * The name of a table, with or without a schema, parsed by the rules of its database.
 *
 * @param parts schema and table, or the table alone
 * @param syntax the rules of its database
 */
public record TableName(List<String> parts, IdentifierSyntax syntax) {
    public static final ConfigDef.Validator VALIDATOR = ParsingValidator.of("table or schema.table", TableName::parse);

    private static final Pattern PART =
            Pattern.compile("([\\p{L}_][\\p{L}\\p{N}_$]*)|\"(?:[^\"\\x00]|\"\")+\"|`(?:[^`\\x00]|``)+`");

    /** Creates a name that follows PostgreSQL's rules. */
    public TableName(List<String> parts) {
        this(parts, IdentifierSyntax.POSTGRES);
    }

    /** Parses a name by PostgreSQL's rules. */
    public static TableName parse(String text) {
        return parse(text, IdentifierSyntax.POSTGRES);
    }

    public static TableName parse(String text, IdentifierSyntax syntax) {
        List<String> parts = new ArrayList<>();
        Matcher part = PART.matcher(text);
        int at = 0;
        while (part.find(at) && part.start() == at) {
            parts.add(part.group(1) != null ? syntax.unquoted(part.group(1)) : withoutQuotes(part.group()));
            at = part.end();
            if (at == text.length() && parts.size() <= 2) {
                return new TableName(List.copyOf(parts), syntax);
            }
            if (at < text.length() && text.charAt(at) == '.') {
                at++;
            }
        }
        throw new IllegalArgumentException(
                "must be table or schema.table; put names with special characters in double quotes");
    }

    /** Returns the parts of a name in the database of this URL, or the whole text if it isn't a valid name. */
    public static List<String> partsOf(String text, String url) {
        try {
            return parse(text, Database.of(url).identifiers()).parts();
        } catch (IllegalArgumentException e) {
            return List.of(text);
        }
    }

    private static String withoutQuotes(String part) {
        String quote = part.substring(0, 1);
        return part.substring(1, part.length() - 1).replace(quote + quote, quote);
    }

    /** Returns the schema, which on MySQL is the database, if the name has one. */
    public Optional<String> schema() {
        return parts.size() == 2 ? Optional.of(parts.get(0)) : Optional.empty();
    }

    /** Returns the name without its schema. */
    public String simpleName() {
        return parts.get(parts.size() - 1);
    }

    /** Returns the name for use in SQL, with every part quoted. */
    public String sql() {
        return parts.stream().map(syntax::quoted).collect(Collectors.joining("."));
    }

    /** Returns the name as the server stores it. PostgreSQL silently truncates names to 63 bytes. */
    public TableName asStored() {
        return new TableName(
                parts.stream().map(part -> shortenedTo(syntax.maxBytes, part)).toList(), syntax);
    }

    /** Returns this name with a suffix, in the same schema. A long name is shortened so that the suffix fits. */
    public TableName with(String suffix) {
        List<String> others = new ArrayList<>(parts);
        String last = others.remove(others.size() - 1);
        others.add(shortenedTo(syntax.maxBytes - suffix.length(), last) + suffix);
        return new TableName(List.copyOf(others), syntax);
    }

    private static String shortenedTo(int bytes, String name) {
        String kept = name;
        while (kept.getBytes(StandardCharsets.UTF_8).length > bytes) {
            kept = kept.substring(0, kept.offsetByCodePoints(kept.length(), -1));
        }
        return kept;
    }

    /** Returns the name without quotes, for messages. */
    @Override
    public String toString() {
        return String.join(".", parts);
    }
}
