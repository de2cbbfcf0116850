package io.effectivelyonce.httpcommon;

import io.effectivelyonce.httpcommon.MessageHeads.RequestHead;
import java.net.IDN;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.util.Optional;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.Method;
import org.apache.hc.core5.http.URIScheme;
import org.apache.hc.core5.net.URIAuthority;
import org.apache.hc.core5.util.TextUtils;

/** The route to a server: direct, through a proxy, or for https through a proxy's tunnel. */
record Route(HttpHost server, Optional<InetSocketAddress> proxy) {
    private static final String PROXY_AUTHORIZATION = "Proxy-Authorization";

    static Route to(URI address, HttpClientConfig config) {
        int port = address.getPort() > 0 ? address.getPort() : defaultPort(address);
        return new Route(new HttpHost(address.getScheme(), address.getHost(), port), config.proxy(address));
    }

    private static int defaultPort(URI address) {
        return URIScheme.HTTPS.same(address.getScheme()) ? 443 : 80;
    }

    boolean isTunnel() {
        return proxy.isPresent() && URIScheme.HTTPS.same(server.getSchemeName());
    }

    /**
     * Where to connect. Connections to a proxy are pooled under the name of their server, because a tunnel leads to
     * only one.
     */
    HttpHost firstHop() throws UnknownHostException {
        if (proxy.isPresent()) {
            InetAddress address = InetAddress.getByName(proxy.get().getHostString());
            return new HttpHost("http", address, server.toURI(), proxy.get().getPort());
        }
        String name = server.getHostName();
        if (TextUtils.isAllASCII(name)) {
            return server;
        }
        // HttpHost has turned a name in Punycode into Unicode, which the JDK can't resolve.
        return new HttpHost(server.getSchemeName(), InetAddress.getByName(IDN.toASCII(name)), name, server.getPort());
    }

    /** The request for a tunnel, with only the proxy's credentials. */
    RequestHead connect(HttpRequest request) {
        RequestHead head = new RequestHead(Method.CONNECT, server, server.toHostString());
        request.headers()
                .firstValue(PROXY_AUTHORIZATION)
                .ifPresent(value -> head.addHeader(PROXY_AUTHORIZATION, value));
        return head;
    }

    /** The request line and the headers. */
    RequestHead head(HttpRequest request) {
        RequestHead head =
                new RequestHead(request.method(), URI.create(request.uri().toASCIIString()));
        if (server.getPort() == defaultPort(request.uri())) { // signatures for AWS cover the host without that port
            head.setAuthority(new URIAuthority(server.getHostName()));
        }
        request.headers().map().forEach((name, values) -> values.forEach(value -> head.addHeader(name, value)));
        if (proxy.isPresent() && !isTunnel()) {
            head.setAbsoluteRequestUri(true);
        } else {
            head.removeHeaders(PROXY_AUTHORIZATION);
        }
        return head;
    }
}
