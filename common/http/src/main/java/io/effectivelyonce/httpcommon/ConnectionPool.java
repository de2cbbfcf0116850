package io.effectivelyonce.httpcommon;

import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.HttpConnection;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.URIScheme;
import org.apache.hc.core5.http.impl.Http1StreamListener;
import org.apache.hc.core5.http.impl.bootstrap.HttpAsyncRequester;
import org.apache.hc.core5.http.impl.nio.ClientHttp1IOEventHandler;
import org.apache.hc.core5.http.nio.ssl.BasicClientTlsStrategy;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.net.NamedEndpoint;
import org.apache.hc.core5.pool.DefaultDisposalCallback;
import org.apache.hc.core5.pool.StrictConnPool;
import org.apache.hc.core5.reactor.EndpointParameters;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.reactor.IOReactorShutdownException;
import org.apache.hc.core5.reactor.IOSession;
import org.apache.hc.core5.reactor.ssl.TransportSecurityLayer;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * Pools the connections of a sender. They are provided by HttpCore, the transport of Apache HttpClient 5, which neither
 * retries nor follows redirects. HttpClient itself isn't used, because it writes addresses and headers with their
 * secrets to the worker's log at DEBUG level.
 */
final class ConnectionPool {
    private static final Timeout MAX_IDLE = Timeout.ofSeconds(30);

    private final HttpClientConfig config;
    private final Timeout connectTimeout;
    private final TimeValue maxAge;
    private final AtomicReference<TlsContext> tls;
    private final AtomicInteger generation = new AtomicInteger();

    /** The library's I/O thread with its connections. This object's lock protects this field and the next. */
    private HttpAsyncRequester requester;

    private boolean closed;

    /** @param maxAge is checked only when a request needs a connection, so it never ends a request in flight */
    ConnectionPool(HttpClientConfig config, Duration connectTimeout, Duration maxAge) {
        this.config = config;
        this.connectTimeout = Timeout.of(connectTimeout);
        this.maxAge = TimeValue.of(maxAge);
        this.tls = new AtomicReference<>(config.tls());
        this.requester = start();
    }

    /** Starts the library's I/O thread. The library's builder isn't used, because it can't be given a parser. */
    private HttpAsyncRequester start() {
        CurrentTls currentTls = new CurrentTls();
        HttpAsyncRequester started = new HttpAsyncRequester(
                IOReactorConfig.custom().setIoThreadCount(1).build(),
                (session, attachment) -> {
                    if (attachment instanceof EndpointParameters server && URIScheme.HTTPS.same(server.getScheme())) {
                        currentTls.upgrade(
                                session, server, /* attachment= */ null, connectTimeout, /* callback= */ null);
                    }
                    return new ClientHttp1IOEventHandler(MessageHeads.protocol(session, new IdleTimeout()));
                },
                /* ioSessionDecorator= */ null,
                /* exceptionCallback= */ null,
                /* sessionListener= */ null,
                unlimitedPool(),
                currentTls,
                connectTimeout,
                /* threadPoolListener= */ null,
                /* workerSelector= */ null);
        started.start();
        return started;
    }

    /**
     * The pool limits neither the connections to one server nor their total, because the sinks limit their requests.
     */
    private StrictConnPool<HttpHost, IOSession> unlimitedPool() {
        return new StrictConnPool<>(
                Integer.MAX_VALUE,
                Integer.MAX_VALUE,
                maxAge,
                /* policy= */ null,
                new DefaultDisposalCallback<>(),
                /* connPoolListener= */ null);
    }

    private synchronized HttpAsyncRequester requester() {
        return requester;
    }

    /** Assigns a connection to an exchange. Blocks while a host name is resolved. */
    @SuppressWarnings("FutureReturnValueIgnored") // the exchange gets the result
    void connect(Route route, Exchange exchange) {
        HttpAsyncRequester used = requester();
        try {
            used.connect(route.firstHop(), connectTimeout, null, exchange.then(exchange::connected));
        } catch (IOReactorShutdownException e) {
            restart(used);
            exchange.failed(e);
        } catch (UnknownHostException | RuntimeException e) {
            exchange.failed(e);
        }
    }

    /** The library's thread ends at an error such as a lack of memory, which another plugin may have caused. */
    private synchronized void restart(HttpAsyncRequester ended) {
        if (!closed && requester.equals(ended)) {
            requester = start();
        }
    }

    /**
     * A connection may be used again if this number hasn't changed since its request began. New certificates and keys
     * change it.
     */
    int generation() {
        TlsContext current = config.tls();
        if (!tls.getAndSet(current).equals(current)) {
            discardAll();
        }
        return generation.get();
    }

    /** Ensures that no existing connection gets another request. */
    void discardAll() {
        generation.incrementAndGet();
        closeIdle(Duration.ZERO);
    }

    void closeIdle(Duration longerThan) {
        requester().closeIdle(TimeValue.of(longerThan));
    }

    void close() {
        synchronized (this) {
            closed = true;
        }
        requester().close(CloseMode.IMMEDIATE);
    }

    /** Starts TLS on a new connection with the latest certificates and keys. */
    private final class CurrentTls extends BasicClientTlsStrategy {
        CurrentTls() {
            super(tls.get().context());
        }

        @Override
        public void upgrade(
                TransportSecurityLayer session,
                NamedEndpoint server,
                Object attachment,
                Timeout timeout,
                FutureCallback<TransportSecurityLayer> callback) {
            TlsContext current = tls.get();
            session.startTls(
                    current.context(),
                    server,
                    null,
                    (same, engine) -> engine.setSSLParameters(current.parameters()),
                    null,
                    timeout,
                    callback);
        }
    }

    /** A connection has a timeout only between requests, because each request has its own. */
    private static final class IdleTimeout implements Http1StreamListener {
        @Override
        public void onRequestHead(HttpConnection connection, org.apache.hc.core5.http.HttpRequest request) {
            connection.setSocketTimeout(Timeout.DISABLED);
        }

        @Override
        public void onResponseHead(HttpConnection connection, HttpResponse response) {}

        @Override
        public void onExchangeComplete(HttpConnection connection, boolean keepAlive) {
            connection.setSocketTimeout(MAX_IDLE);
        }
    }
}
