package io.effectivelyonce.smtp.mail;

import io.effectivelyonce.delivery.table.Request;
import io.effectivelyonce.sink.event.Fingerprint;
import io.effectivelyonce.sink.json.JsonObjects;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** The encoded email for a record, with its envelope. */
public final class Mail implements Request {
    private final String eventId;
    private final Optional<Object> recordKey;
    private final String messageId;
    private final String sender;
    private final List<String> recipients;
    private final byte[] summary;
    private final long fingerprint;
    private final List<byte[]> chunks;

    Mail(String eventId, Optional<Object> recordKey, MailContent content, List<byte[]> chunks) {
        this.eventId = eventId;
        this.recordKey = recordKey;
        this.messageId = content.messageId();
        this.sender = content.sender();
        this.recipients = content.recipients();
        this.summary = JsonObjects.text(new LinkedHashMap<String, Object>(content.summary()))
                .getBytes(StandardCharsets.UTF_8);
        this.fingerprint = Fingerprint.of(
                List.of(summary, content.text().orElse(""), content.html().orElse("")));
        this.chunks = chunks;
    }

    public String messageId() {
        return messageId;
    }

    public String sender() {
        return sender;
    }

    public List<String> recipients() {
        return recipients;
    }

    /**
     * Returns the headers and the body as the server gets them. The bytes are not a copy, and other emails may share
     * them.
     */
    public List<byte[]> chunks() {
        return chunks;
    }

    /** Returns the number of bytes in all chunks. */
    public int size() {
        return chunks.stream().mapToInt(chunk -> chunk.length).sum();
    }

    @Override
    public String eventId() {
        return eventId;
    }

    /** The delivery table gets only what an operator needs to find the email: its Message-ID, addresses and subject. */
    @Override
    public byte[] body() {
        return summary;
    }

    /** The addresses, the subject and the texts count. */
    @Override
    public long fingerprint() {
        return fingerprint;
    }

    @Override
    public Optional<Object> recordKey() {
        return recordKey;
    }

    @Override
    public boolean isIdempotent() {
        return false;
    }

    /** Shows no value of the record. */
    @Override
    public String toString() {
        return "email of an event";
    }
}
