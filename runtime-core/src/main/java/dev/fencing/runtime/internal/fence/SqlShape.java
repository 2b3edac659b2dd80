package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Trait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What the words of a piece of SQL say about it. Only a few plain forms are recognised. Everything else is
 * {@link StatementKind#OTHER} or {@link StatementKind#SCRIPT}, about which the wrapper assumes nothing.
 *
 * @param calls the words of a query that precede a parenthesis, and so may name functions
 * @param readsDiagnostics whether it asks MySQL about the previous statement, as ROW_COUNT() does
 * @param wrapping how it behaves in a transaction that it did not ask for
 */
public record SqlShape(StatementKind kind, Set<String> calls, boolean readsDiagnostics, Wrapping wrapping) {

    /** This matters only where a session cannot be marked, so that a transaction is the only way to fence SQL. */
    public enum Wrapping {
        POSSIBLE,
        /** PostgreSQL refuses it in a transaction, and it changes no rows. VACUUM is an example. */
        NEEDLESS,
        /**
         * It sets the transaction's characteristics or locks a table, which is too late after a query. It ends none.
         */
        MUST_COME_FIRST,
        /** It goes on after a commit or rollback of its own. */
        ENDS_EARLY,
        /** It begins a transaction or locks tables, and leaves them so. */
        LEAVES_OPEN
    }

    static final SqlShape WRITE = new SqlShape(StatementKind.WRITE, Set.of(), false, Wrapping.POSSIBLE);

    private static final Set<String> WRITES = Set.of("insert", "update", "delete", "merge", "replace");
    private static final Set<String> ENDINGS = Set.of("commit", "end", "rollback", "abort");
    private static final Set<String> MAINTENANCE = Set.of("vacuum", "reindex", "cluster", "discard");
    private static final Set<String> SERVER_OBJECTS = Set.of("database", "tablespace", "system", "subscription");

    private static final Set<StatementKind> MAY_END =
            Set.of(StatementKind.COMMIT, StatementKind.ROLLBACK, StatementKind.ENDING, StatementKind.SCRIPT);

    /** The kinds that the wrapper must see one by one to follow a transaction. */
    private static final Set<StatementKind> CONTROLS = Set.of(
            StatementKind.BEGIN,
            StatementKind.COMMIT,
            StatementKind.ROLLBACK,
            StatementKind.ROLLBACK_TO_SAVEPOINT,
            StatementKind.ENDING,
            StatementKind.LOCK,
            StatementKind.SCRIPT);

    /** The words after SET with which MySQL commits, or runs another statement. */
    private static final Set<String> NO_SETTINGS = Set.of("password", "default", "statement");

    public static SqlShape of(String sql, Dialect dialect) {
        List<List<String>> statements = split(SqlTokens.of(sql, dialect));
        List<SqlShape> shapes = new ArrayList<>();
        statements.forEach(tokens -> shapes.add(ofStatement(tokens, dialect)));
        return shapes.size() == 1 ? shapes.get(0) : ofScript(shapes);
    }

    static SqlShape ofBatch(List<SqlShape> shapes) {
        if (shapes.stream().allMatch(shape -> shape.kind() == StatementKind.WRITE)) {
            return WRITE;
        }
        if (shapes.stream().allMatch(shape -> shape.wrapping() == Wrapping.NEEDLESS)) {
            return shapes.get(0);
        }
        return ofScript(shapes);
    }

    private static SqlShape ofStatement(List<String> tokens, Dialect dialect) {
        StatementKind kind = kind(tokens, dialect);
        Set<String> calls = calls(tokens);
        Wrapping wrapping = Wrapping.POSSIBLE;
        if (kind == StatementKind.SETTING && tokens.stream().anyMatch(token -> token.startsWith("transaction"))) {
            wrapping = Wrapping.MUST_COME_FIRST;
        } else if (kind == StatementKind.BEGIN
                || (!dialect.has(Trait.TRANSACTIONAL_TABLE_LOCKS)
                        && tokens.get(0).equals("lock"))) {
            wrapping = Wrapping.LEAVES_OPEN;
        } else if (dialect.has(Trait.MAINTENANCE_OUTSIDE_TRANSACTIONS)
                && kind == StatementKind.OTHER
                && isMaintenance(tokens)) {
            wrapping = Wrapping.NEEDLESS;
        }
        return new SqlShape(
                kind,
                kind == StatementKind.READ || kind == StatementKind.LOCKING_READ ? calls : Set.of(),
                dialect.has(Trait.DIAGNOSTICS) && readsDiagnostics(tokens, calls),
                wrapping);
    }

    private static SqlShape ofScript(List<SqlShape> statements) {
        Set<StatementKind> kinds = EnumSet.noneOf(StatementKind.class);
        Wrapping wrapping = Wrapping.POSSIBLE;
        boolean controlsTransaction = false;
        for (int i = 0; i < statements.size(); i++) {
            SqlShape statement = statements.get(i);
            kinds.add(statement.kind());
            boolean mayEnd = MAY_END.contains(statement.kind());
            controlsTransaction |=
                    CONTROLS.contains(statement.kind()) || statement.wrapping() == Wrapping.MUST_COME_FIRST;
            if (statement.wrapping() == Wrapping.ENDS_EARLY || (mayEnd && i < statements.size() - 1)) {
                wrapping = Wrapping.ENDS_EARLY;
            } else if (wrapping != Wrapping.ENDS_EARLY && statement.wrapping() == Wrapping.LEAVES_OPEN) {
                wrapping = Wrapping.LEAVES_OPEN;
            } else if (wrapping != Wrapping.ENDS_EARLY && mayEnd) {
                wrapping = Wrapping.POSSIBLE;
            }
        }
        boolean mustComeFirst = kinds.contains(StatementKind.LOCK)
                || statements.stream().anyMatch(each -> each.wrapping() == Wrapping.MUST_COME_FIRST);
        if (mustComeFirst
                && wrapping == Wrapping.POSSIBLE
                && Collections.disjoint(kinds, MAY_END)
                && !kinds.contains(StatementKind.ROLLBACK_TO_SAVEPOINT)) {
            wrapping = Wrapping.MUST_COME_FIRST;
        }
        StatementKind kind = controlsTransaction ? StatementKind.SCRIPT : StatementKind.OTHER;
        if (EnumSet.of(StatementKind.SETTING, StatementKind.BEGIN).containsAll(kinds)) {
            kind = kinds.contains(StatementKind.BEGIN) ? StatementKind.BEGIN : StatementKind.SETTING;
        }
        return new SqlShape(kind, Set.of(), false, wrapping);
    }

    private static StatementKind kind(List<String> tokens, Dialect dialect) {
        String first =
                tokens.stream().filter(token -> !token.equals("(")).findFirst().orElse("(");
        String second = tokens.size() > 1 ? tokens.get(1) : "";
        if (WRITES.contains(first)) {
            return StatementKind.WRITE;
        }
        if (ENDINGS.contains(first)) {
            return ending(tokens);
        }
        return switch (first) {
            case "select", "with", "values", "table" -> query(tokens);
            case "show", "use", "savepoint", "release" -> StatementKind.SETTING;
            case "set" -> dialect.has(Trait.SET_EVALUATES) ? assignment(tokens, second) : StatementKind.SETTING;
            case "lock" -> dialect.has(Trait.TRANSACTIONAL_TABLE_LOCKS) ? StatementKind.LOCK : StatementKind.OTHER;
            // On MariaDB, BEGIN may open a block of statements instead.
            case "begin" -> second.equals("not") ? StatementKind.SCRIPT : StatementKind.BEGIN;
            case "start" -> second.equals("transaction") ? StatementKind.BEGIN : StatementKind.OTHER;
            case "prepare" -> second.equals("transaction") ? StatementKind.SCRIPT : StatementKind.OTHER;
            case "{" -> StatementKind.OTHER;
            // Any other sign may begin a comment whose end is not certain, and which hides the first word.
            default -> SqlTokens.isWord(first) ? StatementKind.OTHER : StatementKind.SCRIPT;
        };
    }

    private static StatementKind ending(List<String> tokens) {
        boolean isCommit = tokens.get(0).equals("commit") || tokens.get(0).equals("end");
        int rest = tokens.size() > 1
                        && (tokens.get(1).equals("work") || tokens.get(1).equals("transaction"))
                ? 2
                : 1;
        if (tokens.size() == rest) {
            return isCommit ? StatementKind.COMMIT : StatementKind.ROLLBACK;
        }
        return switch (tokens.get(rest)) {
            case "to" -> isCommit ? StatementKind.SCRIPT : StatementKind.ROLLBACK_TO_SAVEPOINT;
            case "and" -> StatementKind.ENDING;
            default -> StatementKind.SCRIPT;
        };
    }

    /** MySQL's SET may evaluate any expression, and may turn auto-commit on under a quoted name too. */
    private static StatementKind assignment(List<String> tokens, String second) {
        boolean evaluates = tokens.contains("(");
        boolean mayChangeMode = tokens.contains("autocommit") || tokens.stream().anyMatch(SqlTokens::isQuotedName);
        if (NO_SETTINGS.contains(second) || (evaluates && mayChangeMode)) {
            return StatementKind.OTHER;
        }
        return evaluates ? StatementKind.QUERY : mayChangeMode ? StatementKind.BEGIN : StatementKind.SETTING;
    }

    private static StatementKind query(List<String> tokens) {
        StatementKind kind = StatementKind.READ;
        boolean isInDoubt = false;
        for (int i = 1; i < tokens.size(); i++) {
            String token = tokens.get(i);
            String before = tokens.get(i - 1);
            isInDoubt |= token.equals(SqlTokens.DOUBT);
            boolean isFunction = (token.equals("replace") || token.equals("insert")) && isCall(tokens, i);
            // The catalogue is asked only about plain names.
            boolean isUnknownCall = token.equals("(")
                    && (SqlTokens.isQuotedName(before)
                            || isInDoubt
                            || (i > 1 && tokens.get(i - 2).equals(".")));
            if (token.equals("share") || (token.equals("update") && (before.equals("for") || before.equals("key")))) {
                kind = StatementKind.LOCKING_READ;
            } else if (isUnknownCall || token.equals("into") || (WRITES.contains(token) && !isFunction)) {
                return StatementKind.QUERY;
            }
        }
        return kind;
    }

    private static Set<String> calls(List<String> tokens) {
        Set<String> calls = new HashSet<>();
        for (int i = 0; i < tokens.size(); i++) {
            if (SqlTokens.isWord(tokens.get(i)) && isCall(tokens, i)) {
                calls.add(tokens.get(i));
            }
        }
        return Collections.unmodifiableSet(calls);
    }

    private static boolean isCall(List<String> tokens, int index) {
        return index + 1 < tokens.size() && tokens.get(index + 1).equals("(");
    }

    private static boolean readsDiagnostics(List<String> tokens, Set<String> calls) {
        return calls.contains("row_count")
                || calls.contains("found_rows")
                || Collections.indexOfSubList(tokens, List.of("@", "warning_count")) >= 0
                || (tokens.get(0).equals("show") && tokens.contains("warnings"))
                || (tokens.get(0).equals("get") && tokens.contains("diagnostics"));
    }

    private static boolean isMaintenance(List<String> tokens) {
        return MAINTENANCE.contains(tokens.get(0))
                || (tokens.size() > 1 && SERVER_OBJECTS.contains(tokens.get(1)))
                || (tokens.contains("concurrently") && !tokens.get(0).equals("refresh"));
    }

    private static List<List<String>> split(List<String> tokens) {
        List<List<String>> statements = new ArrayList<>();
        for (int start = 0, end = 0; end <= tokens.size(); end++) {
            if (end == tokens.size() || tokens.get(end).equals(";")) {
                if (end > start) {
                    statements.add(tokens.subList(start, end));
                }
                start = end + 1;
            }
        }
        return statements;
    }
}
