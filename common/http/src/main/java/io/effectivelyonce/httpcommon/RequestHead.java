package io.effectivelyonce.httpcommon;

import java.net.URI;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.Method;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.nio.SessionOutputBuffer;

/** The request line and the headers. Knows its connection's buffer, because the library doesn't say when a request has left it. */
final class RequestHead extends BasicHttpRequest {
    private static final long serialVersionUID = 1L;

    private transient SessionOutputBuffer buffer;

    RequestHead(String method, URI address) {
        super(method, address);
    }

    RequestHead(Method method, HttpHost server, String target) {
        super(method, server, target);
    }

    void writtenTo(SessionOutputBuffer ofConnection) {
        buffer = ofConnection;
    }

    /** Whether the connection has taken all that was written of the request. For the library's thread. */
    boolean isFlushed() {
        return !buffer.hasData();
    }
}
