package io.effectivelyonce.http.delivery;

import io.effectivelyonce.httpcommon.HttpResult;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects a successful response whose body is an HTML page, which a gateway may have sent in place of the endpoint. The
 * content type is ignored, because frameworks also send a plain {@code OK} as {@code text/html}.
 */
final class HtmlPages {
    /** Matches a tag with which pages begin, after any byte order mark, XML declaration and comments. */
    private static final Pattern START = Pattern.compile(
            "\uFEFF?\\s*+(?:<\\?xml[^>]*+>\\s*+)?(?:<!--.*?-->\\s*+)*+"
                    + "<(?:!doctype\\s+html|html|head|meta|title|link|style|script|body|h1|div|center)[\\s>/]",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private HtmlPages() {}

    static boolean isPage(HttpResult.Response response) {
        return isSuccess(response) && startOf(response).lookingAt();
    }

    /**
     * Whether the body has broken off before it showed whether it is a page. Only if nothing of it has arrived does the
     * content type count, so that a service whose bodies can never be read doesn't get each request again and again.
     */
    @SuppressWarnings("JdkObsolete") // only hitEnd tells whether more input could match
    static boolean isUndecided(HttpResult.Response response) {
        if (!isSuccess(response) || !EndpointClient.hasBrokenOff(response)) {
            return false;
        }
        if (response.body().length == 0) {
            return response.headers().firstValue("content-type").stream().anyMatch(type -> type.contains("html"));
        }
        Matcher start = startOf(response);
        return !start.lookingAt() && start.hitEnd();
    }

    private static boolean isSuccess(HttpResult.Response response) {
        return response.status() / 100 == 2;
    }

    private static Matcher startOf(HttpResult.Response response) {
        byte[] body = response.body();
        // A byte order mark of UTF-16, which Windows can give to a saved page, begins with a byte that UTF-8 lacks.
        boolean isUtf16 = body.length > 0 && Byte.toUnsignedInt(body[0]) >= 0xFE;
        return START.matcher(new String(body, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8));
    }
}
