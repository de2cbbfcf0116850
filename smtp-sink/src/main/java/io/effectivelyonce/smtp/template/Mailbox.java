package io.effectivelyonce.smtp.template;

import io.effectivelyonce.sink.RecordException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * One valid address. Creating it throws a {@link RecordException} if the address or the name can't be sent.
 *
 * @param name the display name; empty if there is none
 */
public record Mailbox(String name, String address) {
    private static final String ATOM = "[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]++";
    private static final String LABEL = "(?!-)[A-Za-z0-9-]++(?<!-)";

    /** The usual form of RFC 5321, without quoted names and without numeric hosts. */
    private static final Pattern ADDRESS =
            Pattern.compile(ATOM + "(?:\\." + ATOM + ")*+@" + LABEL + "(?:\\." + LABEL + ")*+");

    private static final int MAX_ADDRESS_LENGTH = 254;

    public Mailbox {
        name = HeaderText.onOneLine(name);
        address = withAsciiDomain(address);
        if (!isAddress(address)) {
            throw invalid();
        }
    }

    static boolean isAddress(String text) {
        String ascii = withAsciiDomain(text);
        return ascii.length() <= MAX_ADDRESS_LENGTH && ADDRESS.matcher(ascii).matches();
    }

    private static String withAsciiDomain(String address) {
        int domain = address.lastIndexOf('@') + 1;
        return address.substring(0, domain) + Domains.toAsciiIfSafe(address.substring(domain));
    }

    /** Parses an address with or without a name, as in {@code Ann <ann@example.com>}. */
    static Mailbox parse(String text) {
        if (isAddress(text)) {
            return new Mailbox("", text);
        }
        try {
            InternetAddress[] parsed = InternetAddress.parse(HeaderText.requireValid(text), true);
            // The parser also accepts a group, and text after the address.
            if (parsed.length != 1 || parsed[0].isGroup() || !text.endsWith("<" + parsed[0].getAddress() + ">")) {
                throw invalid();
            }
            return new Mailbox(Objects.toString(parsed[0].getPersonal(), ""), parsed[0].getAddress());
        } catch (AddressException e) {
            throw invalid();
        }
    }

    private static RecordException invalid() {
        return new RecordException(
                "a value is not one email address such as ann@example.com; correct it, or write several"
                        + " addresses as an array. The part before the @ must be in ASCII, and a domain with ß"
                        + " must be in Punycode");
    }

    public String domain() {
        return address.substring(address.indexOf('@') + 1);
    }

    /** Returns the form for a header. */
    public String encoded() {
        return name.isEmpty() ? address : HeaderText.encodeName(name) + " <" + address + ">";
    }

    /** Returns the form for people, which contains values of the record. */
    public String readable() {
        return name.isEmpty() ? address : name + " <" + address + ">";
    }

    /** Shows no value of the record. */
    @Override
    public String toString() {
        return "address";
    }
}
