package dev.fencing.sqlrules.parse;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.LockClause;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.TableName;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the tables that a query reads. */
public final class TableReads {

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

    /** Returns the columns of a plain SELECT in lower case; none if it returns anything but bare columns. */
    public static Set<String> bareColumns(ParsedSql sql) {
        List<Select> selects = Select.allIn(sql.tokens());
        if (selects.size() != 1 || selects.get(0).hasStar()) {
            return Set.of();
        }
        Set<String> columns = new HashSet<>();
        for (Tokens value : selects.get(0).values()) {
            TokenCursor code = TokenCursor.of(value);
            int last = code.size() - 1;
            boolean isQualified = last == 2 && code.is(1, ".");
            if ((last != 0 && !isQualified) || !code.isName(last)) {
                return Set.of();
            }
            columns.add(code.lowerCase(last));
        }
        return columns;
    }

    /** Whether any part of a query locks rows: by a locking clause, by a table hint, or by an UPDATE inside WITH. */
    public static boolean locksRows(ParsedSql sql) {
        return Select.allIn(sql.tokens()).stream().anyMatch(TableReads::locksRows)
                || Query.of(sql.tokens()).with().stream()
                        .anyMatch(table -> table.query().is(0, "UPDATE"));
    }

    /** Whether any part of a query has {@code SKIP LOCKED}. */
    public static boolean skipsLockedRows(ParsedSql sql) {
        return Select.allIn(sql.tokens()).stream()
                .flatMap(select -> select.locks().stream())
                .anyMatch(LockClause::skipLocked);
    }

    private static boolean locksRows(Select select) {
        // Db2 locks with a final clause such as WITH RS USE AND KEEP UPDATE LOCKS.
        return !select.locks().isEmpty()
                || select.clause("WITH")
                        .filter(clause -> clause.is(clause.size() - 1, "LOCKS"))
                        .isPresent()
                || select.from().sources().stream().anyMatch(source -> source.hasHint("UPDLOCK", "XLOCK", "HOLDLOCK"));
    }

    /**
     * If the text is a single SELECT from a single table, returns that table's name as written. A part of the name that
     * is computed at run time appears as {@link dev.fencing.sql.SqlText#HOLE}.
     */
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
