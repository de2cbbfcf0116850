package io.effectivelyonce.httpcommon;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.ReadableByteChannel;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.HttpVersion;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.Method;
import org.apache.hc.core5.http.ParseException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.BasicHttpTransportMetrics;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.Http1StreamListener;
import org.apache.hc.core5.http.impl.nio.ClientHttp1StreamDuplexer;
import org.apache.hc.core5.http.impl.nio.DefaultHttpRequestWriter;
import org.apache.hc.core5.http.impl.nio.DefaultHttpResponseFactory;
import org.apache.hc.core5.http.impl.nio.DefaultHttpResponseParser;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.message.BasicHttpResponse;
import org.apache.hc.core5.http.message.BasicLineParser;
import org.apache.hc.core5.http.message.StatusLine;
import org.apache.hc.core5.http.nio.ContentDecoder;
import org.apache.hc.core5.http.nio.NHttpMessageParser;
import org.apache.hc.core5.http.nio.SessionInputBuffer;
import org.apache.hc.core5.http.nio.SessionOutputBuffer;
import org.apache.hc.core5.http.protocol.DefaultHttpProcessor;
import org.apache.hc.core5.http.protocol.HttpProcessor;
import org.apache.hc.core5.http.protocol.RequestContent;
import org.apache.hc.core5.http.protocol.RequestTargetHost;
import org.apache.hc.core5.http.protocol.RequestUserAgent;
import org.apache.hc.core5.reactor.ProtocolIOSession;
import org.apache.hc.core5.util.CharArrayBuffer;

/**
 * Writes the request heads and parses the response heads of one connection. A message head is the start line plus the
 * headers. The parser is more lenient than HTTP requires, because a request whose response status is lost is left in
 * doubt or retried forever. Used only by the library's thread.
 */
final class MessageHeads {
    private static final int MAX_HEAD_BYTES = 384 * 1024;
    private static final Http1Config LIMITS = Http1Config.custom()
            .setMaxLineLength(MAX_HEAD_BYTES)
            .setMaxHeaderCount(-1)
            .build();

    private static final HttpProcessor USUAL_HEADERS = new DefaultHttpProcessor(
            new RequestTargetHost(), new RequestContent(), new RequestUserAgent("effectively-once"));

    /** Whether the latest request has its response, so that whatever else arrives belongs to no request. */
    private boolean answered;

    private MessageHeads() {}

    /** The protocol for one new connection. */
    static ClientHttp1StreamDuplexer protocol(ProtocolIOSession session, Http1StreamListener listener) {
        MessageHeads heads = new MessageHeads();
        return new ClientHttp1StreamDuplexer(
                session,
                USUAL_HEADERS,
                LIMITS,
                /* charCodingConfig= */ null,
                // The library is told to keep every connection. It would otherwise close one after an early response,
                // before the request is written. Exchange.release closes it instead.
                (request, response, context) -> true,
                heads.new Parser(),
                heads.new Writer(),
                response -> BodyLength.of(response).orElse(BodyLength.UNTIL_CLOSED),
                DefaultContentLengthStrategy.INSTANCE,
                listener) {
            @Override
            protected ContentDecoder createContentDecoder(
                    long length,
                    ReadableByteChannel channel,
                    SessionInputBuffer buffer,
                    BasicHttpTransportMetrics metrics)
                    throws HttpException {
                return length == ContentLengthStrategy.CHUNKED
                        ? new ChunkedBody(channel, buffer, LIMITS, metrics)
                        : super.createContentDecoder(length, channel, buffer, metrics);
            }
        };
    }

    private final class Writer extends DefaultHttpRequestWriter<HttpRequest> {
        @Override
        public void write(HttpRequest head, SessionOutputBuffer buffer) throws IOException, HttpException {
            answered = false;
            super.write(head, buffer);
            ((RequestHead) head).writtenTo(buffer);
        }
    }

    private final class Parser implements NHttpMessageParser<HttpResponse> {
        private final Lines lines = new Lines();
        private final NHttpMessageParser<HttpResponse> parser =
                new DefaultHttpResponseParser<>(LIMITS, lines, DefaultHttpResponseFactory.INSTANCE);

        /** How many bytes of the current head have been read. */
        private int bytes;

        @Override
        public HttpResponse parse(SessionInputBuffer buffer, boolean endOfStream) throws IOException, HttpException {
            // Bytes after a complete response are dropped, because they would spoil the next one. They are the rest
            // of a body whose length was given in characters, for instance.
            while (answered && buffer.hasData()) {
                buffer.read();
            }
            HttpResponse head;
            try {
                head = parseWithinLimit(buffer, endOfStream);
            } catch (MessageConstraintException e) {
                if (lines.status < HttpStatus.SC_OK) {
                    throw e;
                }
                // The status counts. Without a valid length the exchange reads no body, and closes the connection.
                head = new BasicHttpResponse(lines.status);
                head.addHeader(HttpHeaders.CONTENT_LENGTH, "unknown");
                head.addHeader(HttpHeaders.CONNECTION, "close");
            }
            if (head != null) {
                head.removeHeaders(Lines.NO_NAME);
                answered = head.getCode() >= HttpStatus.SC_OK;
            }
            return head;
        }

        private HttpResponse parseWithinLimit(SessionInputBuffer buffer, boolean endOfStream)
                throws IOException, HttpException {
            int before = buffer.length();
            HttpResponse head = parser.parse(buffer, endOfStream);
            bytes += before - buffer.length();
            if (bytes > MAX_HEAD_BYTES) {
                throw new MessageConstraintException(
                        "the response's headers have more than " + MAX_HEAD_BYTES + " bytes");
            }
            return head;
        }

        @Override
        public void reset() {
            parser.reset();
            lines.status = 0;
            bytes = 0;
        }
    }

    private static final class Lines extends BasicLineParser {
        /** A line without a colon becomes a header with this name, which the parser then removes. */
        private static final String NO_NAME = "";

        private static final Pattern STATUS = Pattern.compile("\\s*HTTP/1\\.(\\d)\\s+([1-9]\\d\\d)(?!\\d)");

        /** The status of the current head; 0 until its first line has been read. */
        private int status;

        @Override
        public StatusLine parseStatusLine(CharArrayBuffer line) throws ParseException {
            Matcher found = STATUS.matcher(line);
            if (!found.lookingAt()) {
                throw new ParseException("no status line");
            }
            status = Integer.parseInt(found.group(2));
            return new StatusLine(found.group(1).equals("0") ? HttpVersion.HTTP_1_0 : HttpVersion.HTTP_1_1, status, "");
        }

        @Override
        public Header parseHeader(CharArrayBuffer line) {
            int colon = line.indexOf(':');
            return new BasicHeader(
                    colon < 0 ? NO_NAME : line.substring(0, colon).trim(),
                    line.substringTrimmed(colon + 1, line.length()));
        }
    }

    /**
     * The request line and the headers. Knows its connection's buffer, because the library doesn't say when a request
     * has left it.
     */
    static final class RequestHead extends BasicHttpRequest {
        private static final long serialVersionUID = 1L;

        private transient SessionOutputBuffer buffer;

        RequestHead(String method, URI address) {
            super(method, address);
        }

        RequestHead(Method method, HttpHost server, String requestTarget) {
            super(method, server, requestTarget);
        }

        void writtenTo(SessionOutputBuffer ofConnection) {
            buffer = ofConnection;
        }

        /** Whether the connection has taken all that was written of the request. For the library's thread. */
        boolean isFlushed() {
            return !buffer.hasData();
        }
    }
}
