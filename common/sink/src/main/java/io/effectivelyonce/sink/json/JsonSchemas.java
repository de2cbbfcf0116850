package io.effectivelyonce.sink.json;

import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.DataException;

/** Reads a schema in the form in which Connect's JsonConverter writes it. */
final class JsonSchemas {
    private JsonSchemas() {}

    /** @param json maps, lists and plain values */
    static Schema parse(Object json) {
        if (!(json instanceof Map<?, ?> written)) {
            throw invalid("has a part that is missing or not a JSON object");
        }
        SchemaBuilder schema = ofType(written);
        if (Boolean.TRUE.equals(written.get("optional"))) {
            schema.optional();
        }
        if (written.get("name") instanceof String name) {
            schema.name(name);
        }
        if (written.get("version") instanceof Long version) {
            schema.version(version.intValue());
        }
        if (written.get("doc") instanceof String doc) {
            schema.doc(doc);
        }
        if (written.get("parameters") instanceof Map<?, ?> parameters) {
            parameters.forEach((name, value) -> schema.parameter((String) name, text(value, "a parameter")));
        }
        // The default of a struct is skipped: the struct needs the finished schema, which cannot be built
        // before its default.
        if (written.get("default") != null && schema.type() != Schema.Type.STRUCT) {
            schema.defaultValue(SchemaValueConverter.of(schema, written.get("default"), "a default of the schema"));
        }
        return schema.build();
    }

    private static SchemaBuilder ofType(Map<?, ?> written) {
        return switch (text(written.get("type"), "a type")) {
            case "boolean" -> SchemaBuilder.bool();
            case "int8" -> SchemaBuilder.int8();
            case "int16" -> SchemaBuilder.int16();
            case "int32" -> SchemaBuilder.int32();
            case "int64" -> SchemaBuilder.int64();
            case "float" -> SchemaBuilder.float32();
            case "double" -> SchemaBuilder.float64();
            case "string" -> SchemaBuilder.string();
            case "bytes" -> SchemaBuilder.bytes();
            case "array" -> SchemaBuilder.array(parse(written.get("items")));
            case "map" -> SchemaBuilder.map(parse(written.get("keys")), parse(written.get("values")));
            case "struct" -> struct(written.get("fields"));
            default -> throw invalid("has a type that Connect doesn't know");
        };
    }

    private static SchemaBuilder struct(Object written) {
        if (!(written instanceof List<?> fields)) {
            throw invalid("has a struct without a list of fields");
        }
        SchemaBuilder struct = SchemaBuilder.struct();
        for (Object field : fields) {
            Schema schema = parse(field);
            struct.field(text(((Map<?, ?>) field).get("field"), "a field's name"), schema);
        }
        return struct;
    }

    private static String text(Object value, String what) {
        if (value instanceof String text) {
            return text;
        }
        throw invalid("has " + what + " that is missing or not a string");
    }

    private static DataException invalid(String problem) {
        return new DataException("the record's schema " + problem + "; correct it in the producer");
    }
}
