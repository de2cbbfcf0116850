package io.effectivelyonce.httpcommon;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.BasicHttpTransportMetrics;
import org.apache.hc.core5.http.impl.nio.ChunkDecoder;
import org.apache.hc.core5.http.nio.SessionInputBuffer;

/**
 * Reads a chunked body, and treats the connection as closed if a limit is exceeded. If that happens in the trailers,
 * which are never used, the body is complete. If it happens earlier, the body is truncated.
 */
final class ChunkedBody extends ChunkDecoder {
    /** The library keeps all trailers, and can limit only their number. More of them only cost a new connection. */
    private static final int MAX_TRAILERS = 4;

    private boolean isOverLimit;

    ChunkedBody(
            ReadableByteChannel channel,
            SessionInputBuffer buffer,
            Http1Config limits,
            BasicHttpTransportMetrics metrics) {
        super(
                channel,
                buffer,
                Http1Config.copy(limits).setMaxHeaderCount(MAX_TRAILERS).build(),
                metrics);
    }

    @Override
    public int read(ByteBuffer body) throws IOException {
        int before = body.position();
        try {
            return super.read(body);
        } catch (MessageConstraintException e) {
            isOverLimit = true;
            while (buffer().hasData()) {
                buffer().read();
            }
            super.read(body);
            channel().close();
            return body.position() - before;
        }
    }

    @Override
    protected int fillBufferFromChannel() throws IOException {
        return isOverLimit ? -1 : super.fillBufferFromChannel();
    }
}
