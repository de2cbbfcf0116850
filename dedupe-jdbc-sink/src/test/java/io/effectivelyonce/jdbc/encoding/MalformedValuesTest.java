package io.effectivelyonce.jdbc.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;

/**
 * A producer may give any schema the name of a logical type. Its record may be invalid then, but the task must not
 * fail.
 */
class MalformedValuesTest {
    private static final List<String> NAMES = List.of("""
            time.Date time.IsoDate time.Time time.MicroTime time.NanoTime time.ZonedTime time.Timestamp time.NanoTimestamp
            time.ZonedTimestamp time.Interval time.MicroDuration data.VariableScaleDecimal data.Json data.Uuid data.Bits data.EnumSet
            data.FloatVector data.geometry.Geometry data.geometry.Point data.geometry.Circle data.geometry.Line""".split("\\s+"));

    private static final List<String> FIELDS =
            List.of("center radius x y a b c wkb srid scale value year month day hour nanos".split(" "));

    private static final List<ColumnType> COLUMNS = Stream.<ColumnType>concat(
                    Stream.of(
                                    "circle line point geometry bytea text jsonb date time timestamptz interval numeric varbit _text hstore"
                                            .split(" "))
                            .map(PostgresType::new),
                    Stream.of("geometry blob vector text json date time(6) datetime(6) decimal(9,2) bit(8) set('a')"
                                    .split(" "))
                            .map(MySqlType::of))
            .toList();

    private static List<SelectedValue> shapes(String name) {
        List<SelectedValue> shapes = new ArrayList<>();
        for (SelectedValue plain : List.of(
                SelectedValue.of(SchemaBuilder.string().name(name).build(), "x"),
                SelectedValue.of(SchemaBuilder.string().name(name).build(), ""),
                SelectedValue.of(SchemaBuilder.int64().name(name).build(), Long.MIN_VALUE + 1),
                SelectedValue.of(SchemaBuilder.int64().name(name).build(), Date.from(Instant.EPOCH)),
                SelectedValue.of(SchemaBuilder.int32().name(name).build(), Integer.MAX_VALUE),
                SelectedValue.of(SchemaBuilder.float64().name(name).build(), Double.NaN),
                SelectedValue.of(SchemaBuilder.bool().name(name).build(), true),
                SelectedValue.of(SchemaBuilder.bytes().name(name).build(), new byte[0]),
                SelectedValue.of(
                        SchemaBuilder.array(Schema.STRING_SCHEMA).name(name).build(), List.of("x")),
                SelectedValue.of(
                        SchemaBuilder.map(Schema.STRING_SCHEMA, Schema.STRING_SCHEMA)
                                .name(name)
                                .build(),
                        Map.of("x", "y")))) {
            shapes.add(plain);
            if (!(plain.value() instanceof Date)) {
                shapes.add(struct(name, FIELDS, plain.schema(), plain.value()));
                shapes.add(struct(name, List.of("x"), plain.schema(), plain.value()));
            }
        }
        shapes.add(struct(name, FIELDS, SchemaBuilder.struct().optional().build(), null));
        return shapes;
    }

    private static SelectedValue struct(String name, List<String> fields, Schema each, Object value) {
        SchemaBuilder schema = SchemaBuilder.struct().name(name);
        fields.forEach(field -> schema.field(field, each));
        Struct struct = new Struct(schema.build());
        fields.forEach(field -> struct.put(field, value));
        return SelectedValue.of(struct.schema(), struct);
    }

    @Test
    void aValueThatIsNotWhatItsSchemaNamesIsEncodedOrRejected() {
        Set<String> crashes = new TreeSet<>();
        for (String name : NAMES) {
            for (SelectedValue value : shapes("io.debezium." + name)) {
                for (ColumnType column : COLUMNS) {
                    encode(value, column, false, crashes);
                    encode(value, column, true, crashes);
                }
            }
        }
        assertThat(crashes).isEmpty();
    }

    private static void encode(SelectedValue value, ColumnType column, boolean decodesJson, Set<String> crashes) {
        try {
            column.encode(value, decodesJson, loss -> {});
        } catch (RecordException rejected) {
            // a dead letter
        } catch (RuntimeException e) {
            crashes.add(value.schema().name() + " as " + value.schema().type() + " into " + column.name() + ": " + e);
        }
    }

    @Test
    void theErrorNamesTheFieldThatAShapeLacks() {
        SelectedValue circle =
                struct("io.debezium.data.geometry.Circle", List.of("radius"), Schema.FLOAT64_SCHEMA, 1.0);
        assertThatThrownBy(() -> new PostgresType("circle").encode(circle, false, loss -> {}))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("lacks its field center");
    }
}
