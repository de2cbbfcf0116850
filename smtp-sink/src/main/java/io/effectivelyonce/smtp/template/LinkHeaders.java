package io.effectivelyonce.smtp.template;

import io.effectivelyonce.delivery.template.PercentEncoding;
import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.RecordTemplate;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Writes the headers with links (RFC 2369), such as {@code List-Unsubscribe}, in which email clients don't decode
 * encoded words.
 */
public final class LinkHeaders {
    private static final Pattern NAME = Pattern.compile("(?i)List-(Unsubscribe|Subscribe|Help|Post|Owner|Archive)");
    private static final Pattern LINK = Pattern.compile("(?<=<)[^<>]++(?=>)");
    private static final Pattern HOST = Pattern.compile("(?i)((?:^|<)(?:https?://|mailto:[^@<>]*+@))([^/:?#<>]++)");
    private static final Pattern NOT_IN_LINK = Pattern.compile("[^!-~]++");
    private static final Pattern NOT_IN_HEADER = Pattern.compile("[^ -~]++");

    /** These would end or change a parameter. A percent sign stays, because the producer may have encoded the value. */
    private static final Pattern NOT_IN_PARAMETER = Pattern.compile("[+&#<>]");

    private static final Pattern ANGLE_BRACKET = Pattern.compile("[<>]");

    /**
     * Matches text that ends outside of links, comments and words. Only a placeholder after it stands for whole links.
     */
    private static final Pattern WHOLE_LINKS = Pattern.compile("(?:<[^>]*+>|\\([^)]*+\\)|[^<(])*+(?<![^>),\\s])");

    private static final int MAX_LINE_LENGTH = 998;

    private LinkHeaders() {}

    public static boolean includes(String header) {
        return NAME.matcher(header).matches();
    }

    /**
     * Returns the value of such a header in ASCII.
     *
     * @throws RecordException if it would have no usable link
     */
    static String render(HeaderTemplate header, SinkRecord record, ValueWriter values) {
        String links = HOST.matcher(HeaderText.requireValid(fill(header.value(), record, values)))
                .replaceAll(found -> Matcher.quoteReplacement(found.group(1) + asciiHost(header, found.group(2))));
        links = LINK.matcher(links)
                .replaceAll(found -> Matcher.quoteReplacement(
                        encode(NOT_IN_LINK, found.group().strip())));
        links = encode(NOT_IN_HEADER, links.replace('\t', ' '));
        if ((header.name() + ": " + HeaderText.fold(header.name(), links))
                .lines()
                .anyMatch(line -> line.length() > MAX_LINE_LENGTH)) {
            throw new RecordException("a link in " + header.name() + " doesn't fit into a line of " + MAX_LINE_LENGTH
                    + " characters; shorten it");
        }
        return links;
    }

    /** Fills the template so that a value within a link can neither end that link nor begin another. */
    private static String fill(RecordTemplate template, SinkRecord record, ValueWriter values) {
        StringBuilder filled = new StringBuilder();
        StringBuilder constantText = new StringBuilder();
        for (RecordTemplate.Part part : template.parts()) {
            String text =
                    values.render(new RecordTemplate(List.of(part)), record).orElse("");
            if (part instanceof RecordTemplate.Text) {
                constantText.append(text);
            } else if (filled.toString().endsWith("=")) {
                text = encode(NOT_IN_PARAMETER, text);
            } else if (!WHOLE_LINKS.matcher(constantText).matches()) {
                text = encode(ANGLE_BRACKET, text);
            }
            filled.append(text);
        }
        return filled.toString();
    }

    private static String asciiHost(HeaderTemplate header, String host) {
        String ascii = Domains.toAsciiIfSafe(host);
        if (!HeaderText.isAscii(ascii)) {
            throw new RecordException(
                    "a domain in " + header.name() + " can't be converted to ASCII safely; write it in Punycode");
        }
        return ascii;
    }

    private static String encode(Pattern characters, String text) {
        return characters.matcher(text).replaceAll(found -> PercentEncoding.ofUrl(found.group()));
    }
}
