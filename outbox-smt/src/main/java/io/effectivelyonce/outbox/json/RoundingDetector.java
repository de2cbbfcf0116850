package io.effectivelyonce.outbox.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;

/** A parser that notices if it rounds a number to a double. */
final class RoundingDetector extends JsonParserDelegate {
    /** A double keeps every number with at most so many digits, unless the number is very close to zero. */
    private static final int SAFE_DIGITS = 15;

    private final Runnable onRounding;

    RoundingDetector(JsonParser parser, Runnable onRounding) {
        super(parser);
        this.onRounding = onRounding;
    }

    @Override
    public double getDoubleValue() throws IOException {
        double number = super.getDoubleValue();
        boolean safe = getTextLength() <= SAFE_DIGITS && Math.abs(number) >= Double.MIN_NORMAL;
        if (!safe && !JsonExpansion.isExact(number, getText())) {
            onRounding.run();
        }
        return number;
    }
}
