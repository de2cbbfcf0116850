package io.effectivelyonce.smtp.client;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/**
 * A socket that permanently ends its input once a reply exceeds the size limit, because the mail library buffers each
 * reply in full. TLS also reads through this socket. Only one thread at a time reads from it.
 */
final class ReplyLimitingSocket extends Socket {
    /** The library holds a reply several times, and each connection can get one. */
    private static final long MAX_REPLY_BYTES = Runtime.getRuntime().maxMemory() / 256;

    private long replyBytes;

    void beginReply() {
        if (!isOverLimit()) {
            replyBytes = 0;
        }
    }

    boolean isOverLimit() {
        return replyBytes > MAX_REPLY_BYTES;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int read = isOverLimit() ? -1 : super.read(bytes, offset, length);
                replyBytes += Math.max(0, read);
                return read;
            }
        };
    }
}
