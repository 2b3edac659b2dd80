package dev.fencing.rule.parse;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.Query;
import dev.fencing.sql.syntax.Select;
import dev.fencing.sql.syntax.TableSource;
import dev.fencing.sql.syntax.TokenCursor;
import dev.fencing.table.TableName;
import java.util.List;
import java.util.Optional;

/** Finds the tables that a query reads. */
public final class TableReads {

    private static final List<String> LOCKING = List.of("UPDATE", "SHARE", "UPDLOCK", "XLOCK", "HOLDLOCK");

    private TableReads() {}

    /** Returns the tables of a query, including those in joins, subqueries and WITH; none if it is not a query. */
    public static List<TableName> in(ParsedSql sql) {
        Tokens tokens = sql.tokens();
        boolean isQuery = tokens.is(0, "SELECT")
                || (tokens.is(0, "WITH") && Query.of(tokens).first().kind() == Select.Kind.SELECT);
        if (!isQuery) {
            return List.of();
        }
        return Select.allIn(tokens).stream()
                .flatMap(select -> select.from().sources().stream())
                .flatMap(source -> writtenName(source).flatMap(TableName::parse).stream())
                .toList();
    }

    /** Whether any part of a query locks rows. */
    public static boolean locksRows(ParsedSql sql) {
        return sql.tokens().list().stream().anyMatch(token -> LOCKING.stream().anyMatch(token::is));
    }

    /** Returns the table name as written, if the text is one SELECT of one table. The name may contain holes. */
    public static Optional<String> onlyTable(ParsedSql sql) {
        if (sql.statements().size() != 1) {
            return Optional.empty();
        }
        Tokens statement = TokenCursor.of(sql.statements().get(0).tokens().lexed(), sql.dialect())
                .tokens();
        return Query.of(statement)
                .plainSelect()
                .filter(select -> Select.allIn(statement).size() == 1)
                .flatMap(select -> select.from().onlySource())
                .flatMap(TableReads::writtenName);
    }

    private static Optional<String> writtenName(TableSource source) {
        return source.name()
                .filter(name -> source.kind() == TableSource.Kind.TABLE)
                .map(name -> name.tokens().asWritten());
    }
}
