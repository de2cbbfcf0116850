package io.effectivelyonce.elasticsearch.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.effectivelyonce.elasticsearch.config.VersionType;
import io.effectivelyonce.sink.json.JsonObjects;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.data.Struct;

/**
 * A write or delete with a version, encoded for the bulk API. It is encoded once, on the task thread, so that an
 * invalid value is found before the operation is sent, and retries don't encode it again. The server applies it only if
 * its version is high enough.
 */
public final class BulkOperation {
    /** Replacing this text in the action line can't hit an ID or a routing value, whose quotation marks are escaped. */
    private static final String EXTERNAL = ",\"version_type\":\"external\"";

    private static final String EXTERNAL_GTE = ",\"version_type\":\"external_gte\"";

    private enum Kind {
        WRITE,
        SOFT_DELETE,
        HARD_DELETE
    }

    private final DocumentKey key;
    private final long version;
    private final Kind kind;
    /** The action line and, unless the operation removes the document, the document's line, in UTF-8. */
    private final byte[] lines;

    private final Optional<Struct> struct;
    private final boolean needsTextField;
    private final boolean winsTie;

    private BulkOperation(
            DocumentKey key, long version, Kind kind, byte[] lines, Optional<Struct> struct, boolean needsTextField) {
        this(key, version, kind, lines, struct, needsTextField, /* winsTie= */ false);
    }

    private BulkOperation(
            DocumentKey key,
            long version,
            Kind kind,
            byte[] lines,
            Optional<Struct> struct,
            boolean needsTextField,
            boolean winsTie) {
        this.winsTie = winsTie;
        this.key = key;
        this.version = version;
        this.kind = kind;
        this.lines = lines;
        this.struct = struct;
        this.needsTextField = needsTextField;
    }

    /** Writes a whole document. */
    static BulkOperation index(DocumentKey key, long version, byte[] lines) {
        return new BulkOperation(key, version, Kind.WRITE, lines, Optional.empty(), false);
    }

    /** Writes a whole document that was made of this struct. */
    static BulkOperation index(DocumentKey key, long version, byte[] lines, Struct struct, boolean needsTextField) {
        return new BulkOperation(key, version, Kind.WRITE, lines, Optional.of(struct), needsTextField);
    }

    /** Replaces a document with one that marks it as deleted. */
    static BulkOperation softDelete(DocumentKey key, long version, byte[] lines) {
        return new BulkOperation(key, version, Kind.SOFT_DELETE, lines, Optional.empty(), false);
    }

    /** Removes a document. */
    static BulkOperation delete(DocumentKey key, long version, byte[] lines) {
        return new BulkOperation(key, version, Kind.HARD_DELETE, lines, Optional.empty(), false);
    }

    /** Repeats a delete. It leaves a document of this version, which may have been written after the delete. */
    public static BulkOperation repeatedDelete(DocumentKey key, long version) {
        return delete(key, version, actionLine("delete", key, version).getBytes(StandardCharsets.UTF_8));
    }

    /** Repeats a soft delete, which has replaced the document with {@code marker}. */
    public static BulkOperation repeatedSoftDelete(DocumentKey key, long version, Map<String, Object> marker) {
        String lines = actionLine("index", key, version) + JsonObjects.text(marker) + "\n";
        return softDelete(key, version, lines.getBytes(StandardCharsets.UTF_8));
    }

    private static String actionLine(String name, DocumentKey key, long version) {
        Map<String, Object> action = new LinkedHashMap<>();
        action.put("_index", key.index());
        action.put("_id", key.id());
        action.put("version", BigInteger.valueOf(version));
        action.put("version_type", "external");
        key.routing().ifPresent(routing -> action.put("routing", routing));
        return JsonObjects.text(Map.of(name, action)) + "\n";
    }

    /** Identifies the document; equal for operations on the same document. */
    public DocumentKey key() {
        return key;
    }

    public long version() {
        return version;
    }

    /** Whether it removes the document. The server then remembers the version only for a while. */
    public boolean removes() {
        return kind == Kind.HARD_DELETE;
    }

    /** Whether it removes the document, or marks it as deleted. */
    public boolean deletes() {
        return kind != Kind.WRITE;
    }

    /**
     * Whether a delete of its document with this version makes the operation obsolete. A delete is never stopped by its
     * own version.
     */
    public boolean isStoppedByDelete(long deletedVersion, VersionType type) {
        return deletedVersion > version || (deletedVersion == version && !deletes() && type == VersionType.EXTERNAL);
    }

    /** The same operation, except that the server also applies it if the document already has this version. */
    public BulkOperation overEqualVersion() {
        return new BulkOperation(key, version, kind, linesOverEqualVersion(), struct, needsTextField, winsTie);
    }

    /**
     * The same delete, except that it wins against any write of its version, in whichever order the two arrive. Many
     * producers send a delete with the version of the last update.
     */
    public BulkOperation winningTie() {
        return new BulkOperation(
                key, version, kind, linesOverEqualVersion(), struct, needsTextField, /* winsTie= */ true);
    }

    public boolean winsTie() {
        return winsTie;
    }

    private byte[] linesOverEqualVersion() {
        String text = new String(lines, StandardCharsets.ISO_8859_1); // a character for each byte
        int document = text.indexOf('\n');
        String line = text.substring(0, document).replace(EXTERNAL, EXTERNAL_GTE) + text.substring(document);
        return line.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The struct that the document was made of; empty for deletes and for other values. */
    public Optional<Struct> struct() {
        return struct;
    }

    /** Whether the document has NaN or infinity, which only a text field may get. */
    public boolean needsTextField() {
        return needsTextField;
    }

    /** The same operation with another document, which ends with a line break. */
    BulkOperation withDocument(byte[] document) {
        int start = documentStart();
        byte[] changed = Arrays.copyOf(lines, start + document.length);
        System.arraycopy(document, 0, changed, start, document.length);
        return new BulkOperation(key, version, kind, changed, struct, needsTextField, winsTie);
    }

    /** The document with its line break. */
    public String document() {
        int start = documentStart();
        return new String(lines, start, lines.length - start, StandardCharsets.UTF_8);
    }

    /** Returns a parser of the document. */
    JsonParser parser(JsonFactory json) throws IOException {
        int start = documentStart();
        return json.createParser(lines, start, lines.length - start);
    }

    private int documentStart() {
        int end = 0;
        while (lines[end] != '\n') {
            end++;
        }
        return end + 1;
    }

    /** Its size in a request. */
    public int bytes() {
        return lines.length;
    }

    /** Copies the lines to this position of {@code buffer}. Returns the position after them. */
    public int copyTo(byte[] buffer, int at) {
        System.arraycopy(lines, 0, buffer, at, lines.length);
        return at + lines.length;
    }
}
