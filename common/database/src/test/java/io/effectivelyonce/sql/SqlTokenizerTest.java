package io.effectivelyonce.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.MySqlLiterals;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlTokenizerTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            'a\\' b -- '              | 'a\\'~b                | 'a\\' b -- '
            a # b                     | a~#~b                  | a
            a --1                     | a                      | a~-~-~1
            a /* /* */ b */ c         | a~c                    | a~b~*~/~c
            /*! a */ b                | b                      | /*! a */~b
            $$a b$$                   | $$a b$$                | $~$~a~b$$
            1.5+t.`a b`::c>=:value.d  | 1.5~+~t~.~`a b`~::~c~>~=~:value.d | 1.5~+~t~.~`a b`~::~c~>~=~:value.d
            """)
    void eachDatabaseHasItsOwnQuotesAndComments(String sql, String postgres, String mySql) {
        assertThat(joined(SqlTokenizer.forPostgres(sql).readAll())).isEqualTo(postgres);
        assertThat(joined(SqlTokenizer.forMySql(sql).readAll())).isEqualTo(mySql);
    }

    @Test
    void onlyPlaceholdersOutsideOfQuotesAndCommentsGetValues() {
        String before = "SELECT '?\\'?', \"?\", `?\\`, /* ? */ /*! ? */ -- ?\n # ?\n 1--";
        assertThat(MySqlLiterals.inline(before + "?, ?", 1, "a")).isEqualTo(before + "1, 'a'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            t.end = 1 AND t.case = 2 AND t.or            | 3
            end = 1 AND (end) AND a[b AND c]             | 3
            a BETWEEN 1 AND 2 AND b BETWEEN 3 AND 4      | 2
            CASE WHEN a AND b THEN (1) END = 1. AND c    | 2
            a AND b OR c                                 | 1
            """)
    void aConditionIsSplitOnlyAtItsOutermostAnds(String sql, int parts) {
        assertThat(new Expression(SqlTokenizer.forMySql(sql).readAll()).conjuncts())
                .hasSize(parts);
    }

    private static String joined(List<Token> tokens) {
        return tokens.stream().map(Token::source).collect(Collectors.joining("~"));
    }
}
