package io.effectivelyonce.http.request;

import io.effectivelyonce.delivery.template.PercentEncoding;
import io.effectivelyonce.httpcommon.StatusCodes;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A GET request that asks the endpoint whether it has processed a request.
 *
 * @param done the statuses that indicate a processed request
 * @param text the text that the response contains only for a processed request; empty if only the status counts
 */
public record OutcomeQuery(URI uri, StatusCodes done, String text) {

    /**
     * Whether the request was processed, according to the endpoint's response; empty if it doesn't show that, and the
     * endpoint has to be asked again.
     */
    public Optional<Boolean> wasDone(int status, String body) {
        if (status == 404 || status == 410) {
            return Optional.of(false);
        }
        return done.contains(status) ? Optional.of(body.contains(text)) : Optional.empty();
    }

    /** The same query for another event; empty unless the address contains the event ID. */
    public Optional<OutcomeQuery> about(String otherId, String thisId) {
        // only whole values are replaced, and never a part of the host or port
        String address = uri.toString();
        int path =
                address.indexOf(uri.getRawAuthority()) + uri.getRawAuthority().length();
        String wholeId = "(?<=[/=])" + Pattern.quote(PercentEncoding.ofUrl(thisId)) + "(?=[/?&]|$)";
        String other = address.substring(0, path)
                + address.substring(path).replaceAll(wholeId, Matcher.quoteReplacement(PercentEncoding.ofUrl(otherId)));
        return other.equals(address)
                ? Optional.empty()
                : Optional.of(new OutcomeQuery(URI.create(other), done, text.replace(thisId, otherId)));
    }

    /** Doesn't show the address, which has values of the record. */
    @Override
    public String toString() {
        return "query for the outcome of a request";
    }
}
