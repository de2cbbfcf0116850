package io.effectivelyonce.postgres;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.postgresql.util.PGBinaryObject;
import org.postgresql.util.PGobject;

/**
 * An array of UUIDs as one parameter. If {@link #ENABLED} is among the driver's binary types, the driver sends the
 * array in binary form, which the server need not parse, and otherwise as text.
 */
public final class UuidArray extends PGobject implements PGBinaryObject {
    /** The name of this type in the driver's property {@code binaryTransferEnable}. */
    public static final String ENABLED = "UUID_ARRAY";

    private static final long serialVersionUID = 1;

    /** The OID of the type {@code uuid}, which is the same on every server. */
    private static final int UUID_TYPE = 2950;

    private static final int ELEMENT = 2 * Long.BYTES;

    private final transient List<UUID> elements;

    public UuidArray(List<UUID> elements) {
        this.elements = elements;
        setType("_uuid");
    }

    @Override
    public String getValue() {
        return elements.stream().map(UUID::toString).collect(Collectors.joining(",", "{", "}"));
    }

    @Override
    public int lengthInBytes() {
        return (elements.isEmpty() ? 3 : 5) * Integer.BYTES + elements.size() * (Integer.BYTES + ELEMENT);
    }

    /**
     * Writes PostgreSQL's binary array format: the number of dimensions, a flag for nulls, the element type, the size
     * and first index of each dimension, and the elements.
     */
    @Override
    public void toBytes(byte[] bytes, int offset) {
        ByteBuffer to = ByteBuffer.wrap(bytes, offset, lengthInBytes());
        to.putInt(elements.isEmpty() ? 0 : 1).putInt(0).putInt(UUID_TYPE);
        if (!elements.isEmpty()) {
            to.putInt(elements.size()).putInt(1);
        }
        for (UUID element : elements) {
            to.putInt(ELEMENT).putLong(element.getMostSignificantBits()).putLong(element.getLeastSignificantBits());
        }
    }

    /** The driver would call this method to read an array of UUIDs, which the plugins never do. */
    @Override
    public void setByteValue(byte[] value, int offset) {
        throw new UnsupportedOperationException("only sent");
    }
}
