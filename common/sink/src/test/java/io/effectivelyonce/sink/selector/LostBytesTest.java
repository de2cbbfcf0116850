package io.effectivelyonce.sink.selector;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.util.Random;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostBytesTest {
    @Test
    void takesHardlyAnyBinaryUuidForText() {
        Random random = new Random(Long.getLong("seed", 22));
        int passed = 0;
        for (int i = 0; i < 100_000; i++) {
            byte[] uuid = new byte[16];
            random.nextBytes(uuid);
            uuid[6] = (byte) ((uuid[6] & 0x0f) | 0x40);
            uuid[8] = (byte) ((uuid[8] & 0x3f) | 0x80);
            passed += looksLikeDamagedText(uuid) ? 1 : 0;
        }

        assertThat(passed).isLessThan(40);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ISO-8859-1 | Größe_ÄÖÜ (2).pdf",
                "ISO-8859-1 | CAFÉ",
                "ISO-8859-1 | MÜLLER & SÖHNE",
                "ISO-8859-1 | Größe: 42",
                "ISO-8859-1 | Grüße!",
                "ISO-8859-1 | Größe (groß)",
                "ISO-8859-1 | Größe/Maße",
                "ISO-8859-1 | Größe.7z",
                "ISO-8859-1 | Grüße aus Köln",
                "ISO-8859-1 | Straße 5, München",
                "ISO-8859-1 | Re: Änderung #4711 (dringend!) für morgen",
                "windows-1251 | Договор №12.docx",
                "windows-1251 | Иван Петров"
            })
    void recognisesTextInOtherEncoding(String encoding, String text) {
        assertThat(looksLikeDamagedText(text.getBytes(Charset.forName(encoding))))
                .isTrue();
    }

    private static boolean looksLikeDamagedText(byte[] bytes) {
        return LostBytes.looksLikeDamagedText(SelectedValue.ofText(new String(bytes, UTF_8)));
    }

    @Test
    void acceptsAnyTextInParsedKey() {
        SelectedValue key = SelectedValue.of(SchemaBuilder.string().build(), "x\uFFFD/\uFFFD1");

        LostBytes.refuse(Selector.parse("key"), key);
        assertThat(LostBytes.isDamagedTextOutsideOfIds(Selector.parse("key"), key))
                .isTrue();
    }
}
