package io.effectivelyonce.elasticsearch.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.core.data.Decimals;
import io.effectivelyonce.elasticsearch.index.MappedField;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.json.JsonText;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Compares the numbers of documents with the mapping of their index. The server accepts 10.75 for an integer field, and
 * keeps it in {@code _source}, but searches, sorts and sums it as 10. A scan finds such numbers, and chooses the types
 * of the fields that the mapping lacks. Not thread-safe.
 */
public final class NumberScan {
    private static final JsonFactory JSON = JsonText.factory()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** A whole number with more digits is taken for an ID or a time, whose field has to be exact. */
    private static final int DIGITS_OF_AMOUNTS = 12;

    /** A {@code double} holds every whole number with this many digits. */
    private static final int EXACT_DIGITS = 15;

    /** The servers refuse longer numbers. */
    private static final int MAX_LENGTH = StreamReadConstraints.DEFAULT_MAX_NUM_LEN;

    /** Elasticsearch maps a list of this many fractions as a vector, so its field is left to the server. */
    private static final int VECTOR_LENGTH = 128;

    /** Deeper fields are left to the server, which by default rejects them. */
    private static final int MAX_DEPTH = 20;

    private static final String LEFT_TO_SERVER = "";
    private static final String OBJECT = "object";
    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d++\\.?\\d*+|\\.\\d+)([eE][-+]?\\d{1,9})?");
    private static final Pattern WHOLE_NUMBER = Pattern.compile("[-+]?\\d+");
    private static final Pattern LEADING_ZERO = Pattern.compile("-?0\\d+");

    private final String index;
    private final MappedField mapping;

    /** The names that lead to the present value. */
    private final List<String> path = new ArrayList<>();

    /** The type that each unmapped field should get by its first value. */
    private final Map<List<String>, String> unmapped = new LinkedHashMap<>();

    private final Set<List<String>> doubtful = new HashSet<>();
    private boolean hasDoubtfulNumber;
    private Optional<RecordException> fault = Optional.empty();

    public NumberScan(String index, MappedField mapping) {
        this.index = index;
        this.mapping = mapping;
    }

    /** Scans a document, and returns the error for the first number that its field would change. */
    public Optional<RecordException> fault(BulkOperation write) {
        path.clear();
        hasDoubtfulNumber = false;
        fault = Optional.empty();
        try (JsonParser json = write.parser(JSON)) {
            json.nextToken();
            members(json, mapping, "");
        } catch (IOException e) {
            // The document exceeds the parser's limits, which the servers have too.
        }
        return fault;
    }

    /** Whether the last document had a doubtful number, which has no field yet, and which some types would change. */
    public boolean wasDoubtful() {
        return hasDoubtfulNumber;
    }

    /** The paths of the doubtful numbers of all scanned documents. */
    public Set<List<String>> doubtfulPaths() {
        return doubtful;
    }

    /** Returns a mapping of the unmapped fields whose first value was a number. */
    public MappedField newFields() {
        NewField root = new NewField(OBJECT, new LinkedHashMap<>());
        unmapped.forEach((names, type) -> {
            NewField parent = root;
            for (String name : names.subList(0, names.size() - 1)) {
                parent = parent.child(name, OBJECT);
            }
            parent.child(names.get(names.size() - 1), type);
        });
        return new MappedField(root.definition());
    }

    private record NewField(String type, Map<String, NewField> children) {
        NewField child(String name, String typeIfNew) {
            return children.computeIfAbsent(name, absent -> new NewField(typeIfNew, new LinkedHashMap<>()));
        }

        /** Empty if neither this field nor one inside it is for numbers. */
        Map<String, Object> definition() {
            if (!type.equals(OBJECT)) {
                return type.equals(LEFT_TO_SERVER) ? Map.of() : Map.of("type", type);
            }
            Map<String, Object> properties = new LinkedHashMap<>();
            children.forEach((name, child) -> properties.put(name, child.definition()));
            properties.values().removeIf(Map.of()::equals);
            return properties.isEmpty() ? Map.of() : Map.of("properties", properties);
        }
    }

    /**
     * @param object the innermost mapped object
     * @param prefix the names between that object and these members, each with a dot, as a mapping without subobjects
     *     has them
     */
    private void members(JsonParser json, MappedField object, String prefix) throws IOException {
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            path.add(name);
            String fullName = prefix.isEmpty() ? name : prefix + name;
            value(json, object, fullName, object.field(fullName));
            path.remove(path.size() - 1);
        }
    }

    private void value(JsonParser json, MappedField parent, String name, Optional<MappedField> field)
            throws IOException {
        if (json.hasToken(JsonToken.START_ARRAY)) {
            boolean isFirst = field.isEmpty() && !unmapped.containsKey(path);
            int length = 0;
            for (; json.nextToken() != JsonToken.END_ARRAY; length++) {
                value(json, parent, name, field);
            }
            if (isFirst && length >= VECTOR_LENGTH) {
                unmapped.replace(path, LEFT_TO_SERVER);
            }
        } else if (field.isEmpty()) {
            unmappedValue(json, parent, name);
        } else if (!json.hasToken(JsonToken.START_OBJECT)) {
            check(json, field.get(), /* isOwnField= */ true);
            for (MappedField further : field.get().furtherFields(mapping)) {
                check(json, further, /* isOwnField= */ false);
            }
        } else if (field.get().isObject()) {
            members(json, field.get(), "");
        } else {
            json.skipChildren();
        }
    }

    private void unmappedValue(JsonParser json, MappedField parent, String name) throws IOException {
        if (path.size() > MAX_DEPTH || json.hasToken(JsonToken.VALUE_NULL)) {
            json.skipChildren();
            return;
        }
        if (!unmapped.containsKey(path)) {
            unmapped.put(List.copyOf(path), typeFor(json));
        }
        if (json.hasToken(JsonToken.START_OBJECT)) {
            members(json, parent, name + ".");
        } else if (suspect(json).filter(NumberScan::isChangedBySomeType).isPresent()) {
            doubtful.add(List.copyOf(path));
            hasDoubtfulNumber = true;
        }
    }

    private static String typeFor(JsonParser json) throws IOException {
        if (!json.currentToken().isNumeric()) {
            return json.hasToken(JsonToken.START_OBJECT) ? OBJECT : LEFT_TO_SERVER;
        }
        boolean isId = json.hasToken(JsonToken.VALUE_NUMBER_INT)
                && json.getText().replace("-", "").length() > DIGITS_OF_AMOUNTS
                && json.getNumberType() != JsonParser.NumberType.BIG_INTEGER;
        return isId ? "long" : "double";
    }

    /** @param isOwnField false for a further field, beside which the own field keeps any leading zeros */
    private void check(JsonParser json, MappedField field, boolean isOwnField) throws IOException {
        boolean isFractionInDouble = json.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && !field.isWholeNumber();
        Optional<String> suspect = field.isNumber() && !isFractionInDouble ? suspect(json) : Optional.empty();
        if (suspect.isEmpty() || fault.isPresent()) {
            return;
        }
        if (field.isWholeNumber() && hasFraction(suspect.get())) {
            fault = Optional.of(refusal(field, "fraction", "double"));
        } else if (field.type().equals("double") && exceedsDouble(suspect.get())) {
            fault = Optional.of(refusal(field, "last digits", "long or keyword"));
        } else if (isOwnField && LEADING_ZERO.matcher(suspect.get()).matches()) {
            fault = Optional.of(refusal(field, "leading zeros", "keyword"));
        }
    }

    /** Returns the text of a number, or of a string with a number, unless every type for numbers takes it as it is. */
    private static Optional<String> suspect(JsonParser json) throws IOException {
        return switch (json.currentToken()) {
            case VALUE_NUMBER_INT ->
                json.getTextLength() > EXACT_DIGITS ? Optional.of(json.getText()) : Optional.empty();
            case VALUE_NUMBER_FLOAT -> Optional.of(json.getText());
            case VALUE_STRING ->
                Optional.of(json.getText().strip())
                        .filter(text -> text.length() <= MAX_LENGTH
                                && NUMBER.matcher(text).matches());
            default -> Optional.empty();
        };
    }

    private static boolean isChangedBySomeType(String text) {
        return hasFraction(text)
                || exceedsDouble(text)
                || LEADING_ZERO.matcher(text).matches();
    }

    private static boolean hasFraction(String text) {
        try {
            BigDecimal number = new BigDecimal(text);
            return number.scale() > 0 && Decimals.withoutTrailingZeros(number).scale() > 0;
        } catch (NumberFormatException e) {
            return false; // The exponent exceeds 32 bits, which the server rejects.
        }
    }

    /** A number with a point or an exponent is a measurement, which a {@code double} may round. */
    private static boolean exceedsDouble(String text) {
        if (text.length() <= EXACT_DIGITS || !WHOLE_NUMBER.matcher(text).matches()) {
            return false;
        }
        BigDecimal number = new BigDecimal(text);
        double indexed = number.doubleValue();
        return Double.isFinite(indexed)
                && new BigDecimal(indexed).compareTo(number) != 0
                && BigDecimal.valueOf(indexed).compareTo(number) != 0;
    }

    private RecordException refusal(MappedField field, String lost, String fittingType) {
        return new RecordException("field '" + PrintableText.of(String.join(".", path)) + "' of index " + index
                        + " is indexed as " + field.type() + ", so searches would see this number without its " + lost
                        + ". Correct the value; or change the field's type to " + fittingType
                        + " with move-index, as docs/guides/elasticsearch.md#move-to-a-new-index shows; or "
                        + Risk.ROUNDED_NUMBERS.howToAccept())
                .withReason("rounded-number");
    }
}
