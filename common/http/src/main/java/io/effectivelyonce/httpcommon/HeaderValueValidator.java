package io.effectivelyonce.httpcommon;

import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;

/**
 * Accepts only tokens that are valid in a header. For an invalid token, the HTTP client would quote the secret in its
 * error message.
 */
public final class HeaderValueValidator implements ConfigDef.Validator {
    private static final Pattern SENDABLE = Pattern.compile("[!-~]*");

    @Override
    public void ensureValid(String name, Object value) {
        if (value != null && !SENDABLE.matcher(((Password) value).value()).matches()) {
            throw new ConfigException(name
                    + " contains a space, a line break or a non-ASCII character, which can't occur in a token or in"
                    + " the encoded form of an API key (base64 of id:key); leave out a leading Bearer or ApiKey");
        }
    }

    @Override
    public String toString() {
        return "printable ASCII without spaces";
    }
}
