package io.effectivelyonce.smtp.client;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/**
 * A socket whose input ends for good once a reply exceeds the limit, because the library keeps all of a reply. TLS
 * reads through this socket too. One thread at a time reads from it.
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
