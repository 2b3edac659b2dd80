package dev.fencing.sqlrules.parse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SqlParserTest {

    private static final String UPDATE = "UPDATE inventory SET quantity = ? WHERE sku = ?";

    @Test
    void repeatedEvaluationsOfAStringShareOneParse() {
        List<SqlText> parsed = new ArrayList<>();
        SqlParser parser = new SqlParser(text -> {
            parsed.add(text);
            return DialectNames.detect(text);
        });

        Write first = parser.parse(at(10, UPDATE)).writes().get(0);

        assertThat(BindParameters.in(parser.parse(at(10, UPDATE))).count()).isEqualTo(2);
        assertThat(ParsedScript.of("A.java", parser.parse(at(10, UPDATE)), 0)
                        .step(0)
                        .writes())
                .singleElement()
                .isSameAs(first);
        assertThat(parsed).hasSize(1);
    }

    @Test
    void equalStringsKeepTheirOwnPositions() {
        SqlParser parser = SqlParser.detectingDialect();

        assertThat(parser.parse(at(10, UPDATE)).text().sourceOffset(0)).isEqualTo(10);
        assertThat(parser.parse(at(90, UPDATE)).text().sourceOffset(0)).isEqualTo(90);
    }

    @Test
    void configuredDialectDecidesTheParseButNotTheFingerprint() {
        SqlText text = at(0, "SELECT 1 # ?");
        ParsedSql mysql = SqlParser.forDialect("mysql").parse(text);
        ParsedSql postgresql = SqlParser.forDialect("postgresql").parse(text);

        assertThat(BindParameters.in(mysql).count()).isZero();
        assertThat(BindParameters.in(postgresql).count()).isOne();
        assertThat(mysql.fingerprintDialect()).isSameAs(postgresql.fingerprintDialect());
    }

    @Test
    void unknownDialectIsRejectedWithTheValidNames() {
        assertThatThrownBy(() -> SqlParser.forDialect("postgres")).hasMessageContaining("postgresql");
    }

    private static SqlText at(int offset, String sql) {
        return SqlText.builder().append(sql, offset).build();
    }
}
