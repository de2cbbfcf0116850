package io.effectivelyonce.sink.json;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts shapes from the binary format of databases (WKB, and EWKB of PostGIS) to GeoJSON. */
final class GeoJson {
    private static final int HAS_Z = 0x80000000;
    private static final int HAS_M = 0x40000000;
    private static final int HAS_SRID = 0x20000000;
    private static final int FLAGS = HAS_Z | HAS_M | HAS_SRID;

    /** In ISO WKB, 1000 is added to the type code for a Z coordinate, 2000 for a measure (M), and 3000 for both. */
    private static final int ISO_DIMENSION = 1_000;

    /** The maximum depth of collections in collections. */
    private static final int MAX_DEPTH = 32;

    /** The names of the shapes, by their type code. No shape has the code 0. */
    private static final List<String> TYPES = List.of(
            "",
            "Point",
            "LineString",
            "Polygon",
            "MultiPoint",
            "MultiLineString",
            "MultiPolygon",
            "GeometryCollection");

    private final ByteBuffer binary;

    private GeoJson(byte[] binary) {
        this.binary = ByteBuffer.wrap(binary);
    }

    static Map<String, Object> point(double x, double y) {
        return shape("Point", "coordinates", List.of(x, y));
    }

    /** Empty for shapes that GeoJSON doesn't have, such as curves, and for invalid data. */
    static Optional<Map<String, Object>> of(byte[] binary) {
        try {
            return Optional.ofNullable(new GeoJson(binary).shape(0));
        } catch (BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    private static Map<String, Object> shape(String type, String member, Object content) {
        Map<String, Object> shape = new LinkedHashMap<>();
        shape.put("type", type);
        shape.put(member, content);
        return shape;
    }

    /**
     * Reads the next shape, or returns null if GeoJSON doesn't have it. A shape consists of a byte for the byte order,
     * a header with the type code and the flags, an optional SRID, and the coordinates or parts.
     */
    private Map<String, Object> shape(int depth) {
        binary.order(binary.get() == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
        int header = binary.getInt();
        if ((header & HAS_SRID) != 0) {
            binary.getInt(); // GeoJSON has no SRID.
        }
        int iso = (header & ~FLAGS) / ISO_DIMENSION;
        int type = (header & ~FLAGS) % ISO_DIMENSION;
        boolean z = (header & HAS_Z) != 0 || iso == 1 || iso == 3;
        boolean m = (header & HAS_M) != 0 || iso == 2 || iso == 3;
        if (type == 0 || type >= TYPES.size() || depth > MAX_DEPTH) {
            return null;
        }
        return switch (type) {
            case 1 -> shape("Point", "coordinates", position(z, m));
            case 2 -> shape("LineString", "coordinates", positions(z, m));
            case 3 -> shape("Polygon", "coordinates", rings(z, m));
            default -> parts(type, depth);
        };
    }

    private Map<String, Object> parts(int type, int depth) {
        boolean collection = type == TYPES.size() - 1;
        List<Object> parts = new ArrayList<>();
        for (int left = binary.getInt(); left > 0; left--) {
            Map<String, Object> part = shape(depth + 1);
            if (part == null) {
                return null;
            }
            parts.add(collection ? part : part.get("coordinates"));
        }
        return shape(TYPES.get(type), collection ? "geometries" : "coordinates", parts);
    }

    private List<Object> rings(boolean z, boolean m) {
        List<Object> rings = new ArrayList<>();
        for (int left = binary.getInt(); left > 0; left--) {
            rings.add(positions(z, m));
        }
        return rings;
    }

    private List<Object> positions(boolean z, boolean m) {
        List<Object> positions = new ArrayList<>();
        for (int left = binary.getInt(); left > 0; left--) {
            positions.add(position(z, m));
        }
        return positions;
    }

    private List<Double> position(boolean z, boolean m) {
        List<Double> position = new ArrayList<>(List.of(binary.getDouble(), binary.getDouble()));
        if (z) {
            position.add(binary.getDouble());
        }
        if (m) {
            binary.getDouble(); // GeoJSON has no measures
        }
        return position.get(0).isNaN() ? List.of() : position; // WKB writes an empty point as NaN.
    }
}
