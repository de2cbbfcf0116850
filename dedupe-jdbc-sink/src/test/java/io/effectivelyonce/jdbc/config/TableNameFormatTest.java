package io.effectivelyonce.jdbc.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.database.IdentifierSyntax;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableNameFormatTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "${topic}|Orders|\"Orders\"",
                "${topic}|shop.Orders|\"shop\".\"Orders\"",
                "${topic}|rep.public.people|\"public\".\"people\"",
                "${topic}|my.rep.public.people|\"public\".\"people\"",
                "app.${topic}|rep.public.people|\"app\".\"people\"",
                "${topic}_copy|rep.public.people|\"public\".\"people_copy\"",
                "${topic.table}|rep.public.people|\"people\"",
                "db.shop.orders|any|\"shop\".\"orders\"",
                "db.${topic}|shop.orders|\"shop\".\"orders\"",
                "app.\"${topic}\"|shop.orders|\"app\".\"shop.orders\"",
                "\"A p\".t_${topic}_x|o|\"A p\".\"t_o_x\"",
                "fixed|any.topic.there.may.be|\"fixed\"",
            })
    void dotsSeparateNamesUnlessTheyAreQuoted(String format, String topic, String sql) {
        assertThat(new TableNameFormat(format, true, Optional.of("db"), IdentifierSyntax.POSTGRES)
                        .of(topic)
                        .sql())
                .isEqualTo(sql);
    }

    @ParameterizedTest
    @CsvSource({
        "${topic},       rep.shop.orders, `orders`",
        "${topic},       shop.orders,     `orders`",
        "db.${topic},    rep.shop.orders, `db`.`orders`",
        "other.${topic}, shop.orders,     `other`.`orders`",
        "`${topic}`,     shop.orders,     `shop.orders`"
    })
    void aTopicNeverChoosesADatabaseOfMySql(String format, String topic, String sql) {
        assertThat(new TableNameFormat(format, true, Optional.of("db"), IdentifierSyntax.MYSQL)
                        .of(topic)
                        .sql())
                .isEqualTo(sql);
    }

    @Test
    void unquotedNamesAreLowerCaseUnlessTheFormatQuotesThem() {
        assertThat(new TableNameFormat("App.\"${topic}\"", false, Optional.empty(), IdentifierSyntax.POSTGRES)
                        .of("Orders")
                        .sql())
                .isEqualTo("\"app\".\"Orders\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "${topic}|a..b",
                "${topic}|.a",
                "${topic}.|a",
                "a.b.${topic}|c",
                "other.shop.orders|any",
                "${source.table}|c"
            })
    void anInvalidNameIsRefused(String format, String topic) {
        assertThatThrownBy(
                        () -> new TableNameFormat(format, true, Optional.of("db"), IdentifierSyntax.POSTGRES).of(topic))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("table.name.format")
                .hasMessageContaining(topic);
    }

    @Test
    void twoTopicsWhoseLastNamesAreTheSameDontShareATable() {
        TableNameFormat format = new TableNameFormat("${topic}", true, Optional.empty(), IdentifierSyntax.POSTGRES);
        format.of("one.public.people");
        assertThat(format.of("one.public.people").sql()).isEqualTo("\"public\".\"people\"");
        for (String other : List.of("two.public.people", "public.people")) {
            assertThatThrownBy(() -> format.of(other))
                    .hasMessageContaining("for topic " + other + " and for topic one.public.people")
                    .hasMessageContaining("RegexRouter");
        }
        assertThat(new TableNameFormat("public.people", true, Optional.empty(), IdentifierSyntax.POSTGRES)
                        .of("two.public.people"))
                .isEqualTo(format.of("one.public.people"));
    }

    @Test
    void separatesTopicsWithTruncatedNames() {
        String longest = "ö".repeat(31) + "a";
        for (String first : List.of(longest, longest + "-one")) {
            TableNameFormat format =
                    new TableNameFormat("app.${topic}", true, Optional.empty(), IdentifierSyntax.POSTGRES);
            assertThat(format.of(first).sql()).isEqualTo("\"app\".\"" + longest + "\"");
            assertThatThrownBy(() -> format.of(longest + "-two"))
                    .hasMessageContaining("for topic " + longest + "-two and for topic " + first);
        }
    }
}
