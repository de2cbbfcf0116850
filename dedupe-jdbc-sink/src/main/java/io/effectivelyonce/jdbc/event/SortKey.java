package io.effectivelyonce.jdbc.event;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.Decimals;
import io.effectivelyonce.jdbc.encoding.JsonEncoder;
import io.effectivelyonce.jdbc.encoding.KeyType;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * The key by which rows and executions are sorted, part by part. The order is the same in every task: first null and
 * missing values, then numbers by value, then strings, then keys with fields.
 *
 * @param parts a {@link BigDecimal}, a string, a further key or null for each column, or each selector of
 *     {@code order.by}
 */
public record SortKey(List<Comparable<?>> parts) implements Comparable<SortKey> {
    /** All executions of a statement without {@code order.by} have this key, so sorting keeps their order. */
    public static final SortKey NONE = new SortKey(List.of());

    public static SortKey of(List<SelectedValue> values) {
        List<Comparable<?>> parts = new ArrayList<>(values.size());
        values.forEach(value -> parts.add(part(value.schema(), value.value())));
        return new SortKey(parts);
    }

    /** Returns this key with each text read as the type of its column. */
    public SortKey withTypes(List<KeyType> types) {
        List<Comparable<?>> typed = new ArrayList<>(parts.size());
        for (int i = 0; i < parts.size(); i++) {
            typed.add(parts.get(i) instanceof String text ? types.get(i).sortable(text) : parts.get(i));
        }
        return new SortKey(typed);
    }

    @SuppressWarnings("JavaUtilDate")
    private static Comparable<?> part(Schema schema, Object value) {
        if (value == null || value instanceof String) {
            return (String) value;
        }
        if (value instanceof Number number) {
            return number instanceof BigDecimal || Double.isFinite(number.doubleValue())
                    ? Decimals.of(number)
                    : number.toString();
        }
        if (value instanceof Date time) {
            return BigDecimal.valueOf(time.getTime());
        }
        if (ConnectValues.isBytes(value)) {
            return HexFormat.of().formatHex(ConnectValues.bytes(value));
        }
        if (value instanceof Struct struct) {
            return new SortKey(struct.schema().fields().stream()
                    .<Comparable<?>>map(field -> part(field.schema(), struct.get(field)))
                    .toList());
        }
        if (value instanceof Map<?, ?> map) {
            return new SortKey(map.keySet().stream()
                    .sorted(Comparator.comparing(String::valueOf))
                    .<Comparable<?>>map(name -> part(null, map.get(name)))
                    .toList());
        }
        return JsonEncoder.of(schema, value);
    }

    @Override
    public int compareTo(SortKey right) {
        for (int i = 0; i < Math.min(parts.size(), right.parts.size()); i++) {
            int difference = compare(parts.get(i), right.parts.get(i));
            if (difference != 0) {
                return difference;
            }
        }
        return Integer.compare(parts.size(), right.parts.size());
    }

    private static int compare(Comparable<?> left, Comparable<?> right) {
        if (left instanceof BigDecimal number && right instanceof BigDecimal another) {
            return number.compareTo(another);
        }
        if (left instanceof String text && right instanceof String another) {
            return text.compareTo(another);
        }
        if (left instanceof SortKey fields && right instanceof SortKey another) {
            return fields.compareTo(another);
        }
        return Integer.compare(rank(left), rank(right));
    }

    private static int rank(Comparable<?> part) {
        if (part == null) {
            return 0;
        }
        if (part instanceof BigDecimal) {
            return 1;
        }
        return part instanceof String ? 2 : 3;
    }
}
