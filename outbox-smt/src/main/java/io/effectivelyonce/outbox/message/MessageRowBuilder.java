package io.effectivelyonce.outbox.message;

import io.effectivelyonce.outbox.cache.BoundedCache;
import io.effectivelyonce.outbox.json.JsonExpansion;
import io.effectivelyonce.outbox.json.JsonObjectReader.Kind;
import io.effectivelyonce.outbox.json.JsonObjectReader.Member;
import io.effectivelyonce.outbox.row.InvalidRowException;
import io.effectivelyonce.outbox.row.RowReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;

/**
 * Converts the members of a logical message to the columns of a row. The type depends on the kind of member and never
 * on the size of a number, so that the key of an aggregate always has the same schema. Strings are STRING, whole
 * numbers INT64, and other numbers FLOAT64. Objects and arrays become a STRING with their text. The payload is always a
 * STRING.
 */
final class MessageRowBuilder {
    private record Column(String name, Schema type) {}

    private record Layout(String topic, List<Column> columns) {}

    private final String payload;
    private final BoundedCache<Layout, Schema> schemas = BoundedCache.ofSchemas();

    /** @param payload the column with the payload */
    MessageRowBuilder(String payload) {
        this.payload = payload;
    }

    /** The row of a message. It is invalid if a number fits no type, or if a member has an empty name. */
    Struct of(String topic, RowReference reference, Map<String, Member> members) {
        if (members.containsKey("")) {
            throw new InvalidRowException(
                    reference, "content", "a JSON object whose members all have a name", "a member without one");
        }
        List<Column> columns = new ArrayList<>(members.size());
        members.forEach((name, member) -> columns.add(new Column(name, type(name, member))));
        Schema schema = schemas.get(new Layout(topic, columns), MessageRowBuilder::schema);
        Struct row = new Struct(schema);
        columns.forEach(column -> row.put(column.name(), value(reference, column, members.get(column.name()))));
        return row;
    }

    private static Schema schema(Layout layout) {
        SchemaBuilder schema = SchemaBuilder.struct().name(layout.topic() + ".Value");
        layout.columns().forEach(column -> schema.field(column.name(), column.type()));
        return schema.build();
    }

    private Schema type(String name, Member member) {
        if (name.equals(payload)) {
            return Schema.OPTIONAL_STRING_SCHEMA;
        }
        return switch (member.kind()) {
            case BOOLEAN -> Schema.OPTIONAL_BOOLEAN_SCHEMA;
            case NUMBER -> isWhole(member.text()) ? Schema.OPTIONAL_INT64_SCHEMA : Schema.OPTIONAL_FLOAT64_SCHEMA;
            default -> Schema.OPTIONAL_STRING_SCHEMA;
        };
    }

    private static boolean isWhole(String number) {
        return number.chars().noneMatch(c -> c == '.' || c == 'e' || c == 'E');
    }

    private static Object value(RowReference reference, Column column, Member member) {
        if (member.kind() == Kind.NULL) {
            return null;
        }
        return switch (column.type().type()) {
            case BOOLEAN -> Boolean.valueOf(member.text());
            case INT64 -> wholeNumber(reference, column.name(), member.text());
            case FLOAT64 -> fraction(reference, column.name(), member.text());
            default -> member.text();
        };
    }

    private static Long wholeNumber(RowReference reference, String column, String digits) {
        try {
            return Long.valueOf(digits);
        } catch (NumberFormatException e) {
            throw new InvalidRowException(reference, column, "a number in the range of INT64", "a number out of range");
        }
    }

    private static Double fraction(RowReference reference, String column, String digits) {
        double number = Double.parseDouble(digits);
        if (!JsonExpansion.isExact(number, digits)) {
            throw new InvalidRowException(
                    reference, column, "a number that FLOAT64 can represent exactly", "one that would be rounded");
        }
        return number;
    }
}
