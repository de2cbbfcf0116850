package io.effectivelyonce.http.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.http.testing.Records;
import java.math.BigDecimal;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FormTemplateTest {
    @Test
    void fieldsKeepTheirOrderAndValuesAreEncoded() {
        FormTemplate form = FormTemplate.parse("to=${to}&metadata[order]=${id}&currency=eur&note=a%20b&cc=${cc?}");
        assertThat(form.render(Records.of(Map.of("to", "a&b=c d+", "id", 17)), Records.VALUES))
                .isEqualTo("to=a%26b%3Dc+d%2B&metadata%5Border%5D=17&currency=eur&note=a+b");
    }

    @Test
    void anObjectBecomesFieldsWithBrackets() {
        assertThat(FormFields.of(
                        "{\"amount\":12.50,\"metadata\":{\"order\":17},\"tags\":[\"a\",{\"b\":1}],\"none\":null}"))
                .isEqualTo("amount=12.50&metadata%5Border%5D=17&tags%5B0%5D=a&tags%5B1%5D%5Bb%5D=1");
        assertThat(FormFields.of("{\"a\":-1.20,\"b\":-12e2,\"c\":-12}")).isEqualTo("a=-1.20&b=-1200&c=-12");
        assertThat(FormFields.with("", "key", "a b")).isEqualTo("key=a+b");
        assertThat(FormFields.with("monkey=1", "key", new BigDecimal("1.0").toString()))
                .isEqualTo("monkey=1&key=1.0");
        assertThatThrownBy(() -> FormFields.with("a=1&key=2", "key", "3"))
                .hasMessageContaining("already has the field key");
        assertThatThrownBy(() -> FormFields.of("[1]")).hasMessageContaining("not an object");
    }

    @Test
    void aFieldWithoutANameIsRefused() {
        assertThatThrownBy(() -> FormTemplate.parse("to=${to}&${cc}")).hasMessageContaining("without a name");
        assertThatThrownBy(() -> FormTemplate.parse("share=100%")).hasMessageContaining("write %25");
    }
}
