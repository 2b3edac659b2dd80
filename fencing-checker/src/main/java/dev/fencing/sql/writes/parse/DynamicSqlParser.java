package dev.fencing.sql.writes.parse;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.lex.Lexer;
import dev.fencing.sql.syntax.procedural.RoutineVariables;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds dynamic SQL (EXECUTE, EXEC, PREPARE) and parses the writes in it. */
final class DynamicSqlParser {

    /** The keywords that end the string expression of an EXECUTE or PREPARE. */
    private static final String[] AFTER_SQL = {
        "INTO", "USING", "BULK", "RETURNING", "RETURN", "LOOP", "AT", "AS", "WITH", "EXECUTE", "EXEC"
    };

    /** The keywords that end the arguments of {@code EXECUTE … USING}. */
    private static final String[] AFTER_ARGUMENTS = {"INTO", "RETURNING", "LOOP", "EXECUTE", "EXEC"};

    private final ParseContext context;
    private final TokenCursor code;
    private final StringExpressions strings;

    /** The index at which {@link #endOfStatement} last searched. It found the semicolon at {@code semicolon}. */
    private int searchStart = 0;

    private int semicolon = -1;

    DynamicSqlParser(ParseContext context) {
        this.context = context;
        this.code = context.code();
        this.strings = new StringExpressions(code);
    }

    /**
     * Parses an EXECUTE inside another statement, as in {@code FOR r IN EXECUTE …} or {@code RETURN QUERY EXECUTE …}.
     * Returns false if there is none at {@code at}.
     */
    boolean parseEmbeddedExecute(int at) {
        if (code.is(at, "EXECUTE") && code.isAny(at - 1, "IN", "QUERY", "FOR")) {
            execute(at);
            return true;
        }
        return false;
    }

    /**
     * If the word at {@code at} calls a function that executes SQL, such as {@code dblink}, parses that SQL. The same
     * holds for a write to the scheduler's table.
     */
    void parseCall(int at) {
        SqlExecutingRoutine.called(code, at).ifPresent(function -> {
            int close = code.closing(at + 1);
            run(at, function, code.ranges(at + 2, close), close + 1);
        });
        for (Range command : CronTable.commands(code, at)) {
            parse(at, command, command.to(), variables(UsingArguments.NONE));
        }
    }

    /** Treats all tokens as one string expression, and parses the SQL that it evaluates to. */
    void parseWholeExpression() {
        run(0, new Range(0, code.size()), code.size(), UsingArguments.NONE);
    }

    private void run(int at, SqlExecutingRoutine runner, List<Range> arguments, int end) {
        for (Range text : runner.sqlArguments(arguments, code)) {
            // Find the writes, but do not record the SQL as executed: it may run later or on another server, so its DDL
            // does not change the schema here.
            parse(at, text, end, variables(UsingArguments.NONE));
        }
    }

    /** Parses the EXECUTE, EXEC or PREPARE at {@code at}. */
    void parseStatement(int at) {
        if (code.is(at, "PREPARE")) {
            prepare(at);
        } else {
            execute(at);
        }
    }

    /** Parses MySQL's {@code PREPARE name FROM text} or PostgreSQL's {@code PREPARE name (types) AS statement}. */
    private void prepare(int at) {
        int next = at + 2;
        if (code.is(next, "FROM")) {
            int end = endOfSql(next + 1);
            WriteScope before = context.writeScope();
            if (!context.procedural()) {
                context.setScope(preparedScope(before, at + 1));
            }
            run(at, new Range(next + 1, end), end, UsingArguments.NONE);
            context.setScope(before);
            return;
        }
        if (code.closing(next) > 0) {
            next = code.closing(next) + 1;
        }
        if (code.is(next, "AS") && hasParameter(next)) {
            context.setScope(preparedScope(context.writeScope(), at + 1));
        }
    }

    private boolean hasParameter(int from) {
        for (int i = from; i < code.size() && !code.isAny(i, ";", "PREPARE"); i++) {
            if (code.isKind(i, TokenKind.PARAMETER)) {
                return true;
            }
        }
        return false;
    }

    private WriteScope preparedScope(WriteScope outer, int name) {
        Optional<String> called = code.has(name) ? Optional.of(code.get(name).value()) : Optional.empty();
        return new WriteScope(WriteScope.Kind.ROUTINE, outer.variables(), outer.firesOn(), called, outer.loops(), true);
    }

    private void execute(int at) {
        int next = at + 1;
        if (code.is(next, "IMMEDIATE")) {
            executeString(at, next + 1);
            return;
        }
        if (code.is(next, "EXECUTE") && code.is(next + 1, "IMMEDIATE")) {
            // This is EXEC EXECUTE IMMEDIATE '…', where EXEC is the SQL*Plus command that runs one PL/SQL statement.
            executeString(next, next + 2);
            return;
        }
        if (code.isKind(next, TokenKind.PARAMETER) && code.is(next + 1, "=")) {
            next += 2;
        }
        if (isExecuteSql(next)) {
            executeSql(at, next);
            return;
        }
        Optional<TargetNameParser.Found> called = TargetNameParser.at(code, next);
        if (called.filter(name -> isNamed(name, "xp_cmdshell")).isPresent()) {
            parseShellCommand(called.get().end(), context.endOf(at));
            return;
        }
        Optional<SqlExecutingRoutine> procedure = called.flatMap(name -> SqlExecutingRoutine.procedure(name.name()));
        if (procedure.isPresent()) {
            int end = context.endOf(at);
            run(at, procedure.get(), code.ranges(called.get().end(), end), end);
            return;
        }
        if (code.is(next, "(") && code.closing(next) > 0) {
            List<Range> arguments = code.ranges(next + 1, code.closing(next));
            if (!arguments.isEmpty()) {
                // In SQL Server's EXEC ('…', a, b) AT server, a and b are bound to the ? parameters of the SQL string.
                run(
                        at,
                        arguments.get(0),
                        code.closing(next) + 1,
                        UsingArguments.of(context, arguments.subList(1, arguments.size())));
            }
            return;
        }
        if (code.isAny(next, "FUNCTION", "PROCEDURE", "AS") || !executesExpression(at, next)) {
            return;
        }
        executeString(at, next);
    }

    /**
     * Whether the operand of EXECUTE is a string expression. Only PL/pgSQL allows that without IMMEDIATE or
     * parentheses; elsewhere the operand names a procedure or prepared statement.
     */
    private boolean executesExpression(int at, int next) {
        if (code.isKind(next, TokenKind.STRING)) {
            return true;
        }
        boolean plpgsql = context.procedural() && !code.dialect().atNamesAreVariables() && code.is(at, "EXECUTE");
        boolean mayBePlpgsql =
                context.procedural() && code.dialect().anonymousBlocks() && code.is(at, "EXECUTE") && !isPrepared(next);
        return plpgsql || mayBePlpgsql;
    }

    private boolean isPrepared(int name) {
        for (int i = 0; code.isName(name) && i < name; i++) {
            if (code.is(i, "PREPARE")
                    && code.isName(i + 1)
                    && code.get(i + 1).value().equalsIgnoreCase(code.get(name).value())) {
                return true;
            }
        }
        return false;
    }

    private boolean isExecuteSql(int next) {
        return TargetNameParser.at(code, next)
                .filter(t -> isNamed(t, "sp_executesql"))
                .isPresent();
    }

    private static boolean isNamed(TargetNameParser.Found procedure, String name) {
        return procedure.name() instanceof Target.Name.Known known
                && known.table().name().equals(name);
    }

    /**
     * Finds the writes in the shell command that is passed to SQL Server's {@code xp_cmdshell} as its first argument.
     */
    private void parseShellCommand(int from, int end) {
        for (Range line : code.ranges(from, end).stream().limit(1).toList()) {
            StringExpressions.Texts sql = strings.of(context, SqlExecutingRoutine.value(line, code));
            sql.unread().report(context, code.part(from, end), !sql.complete());
            sql.known().forEach(text -> ShellCommandParser.parse(context, Lexer.tokens(text, code.dialect())));
        }
    }

    /**
     * Parses SQL Server's {@code sp_executesql N'sql', N'@p bigint', @p = value}. The SQL sees only its own parameters,
     * not the caller's variables.
     */
    private void executeSql(int at, int procedure) {
        int from = TargetNameParser.at(code, procedure)
                .map(TargetNameParser.Found::end)
                .orElse(procedure + 1);
        int end = context.endOf(at);
        List<Range> arguments = code.ranges(from, end);
        if (arguments.isEmpty()) {
            return;
        }
        List<String> declared =
                arguments.size() > 1 ? parameterNames(SqlExecutingRoutine.value(arguments.get(1), code)) : List.of();
        Set<String> epochs = new HashSet<>();
        Set<String> others = new HashSet<>();
        for (int i = 2; i < arguments.size(); i++) {
            Range argument = arguments.get(i);
            Optional<String> name = SqlExecutingRoutine.isNamed(argument, code)
                    ? Optional.of(code.nameOf(argument.from()))
                    : declared.stream().skip(i - 2).findFirst();
            Range value = SqlExecutingRoutine.value(argument, code);
            boolean isEpoch = context.writeScope().variables().mayBeEpoch(code.part(value));
            name.ifPresent((isEpoch ? epochs : others)::add);
        }
        run(
                at,
                SqlExecutingRoutine.value(arguments.get(0), code),
                end,
                text -> new RoutineVariables(epochs, others, Set.of()));
    }

    /**
     * Returns the parameter names in {@code N'@epoch bigint, @sku varchar(40)'}, or none if the string is not a
     * constant.
     */
    private List<String> parameterNames(Range declarations) {
        if (!strings.isConstant(declarations)) {
            return List.of();
        }
        Tokens declared = Lexer.tokens(strings.content(declarations.from()), code.dialect());
        return declared.parameters().map(declared::nameOf).toList();
    }

    private void executeString(int at, int from) {
        int end = endOfSql(from);
        int using = code.find(end, endOfStatement(end), "USING", "EXECUTE", "EXEC");
        List<Range> arguments = code.is(using, "USING")
                ? code.ranges(using + 1, code.find(using, endOfStatement(using), AFTER_ARGUMENTS))
                : List.of();
        run(at, new Range(from, end), endOfStatement(end), UsingArguments.of(context, arguments));
    }

    private int endOfSql(int from) {
        return Math.min(code.find(from, endOfStatement(from), AFTER_SQL), code.size());
    }

    /**
     * Returns the index of the next semicolon. The result is cached, because many EXECUTE statements may precede one
     * semicolon.
     */
    private int endOfStatement(int from) {
        if (from < searchStart || from > semicolon) {
            searchStart = from;
            semicolon = from >= code.size() ? code.size() : code.find(from, code.size(), ";");
        }
        return semicolon;
    }

    private void run(int at, Range expression, int end, UsingArguments values) {
        run(at, expression, end, variables(values));
    }

    private void run(int at, Range expression, int end, Function<Tokens, RoutineVariables> variables) {
        parse(at, expression, end, variables).forEach(inner -> context.executes(code.get(expression.from()), inner));
    }

    private Function<Tokens, RoutineVariables> variables(UsingArguments values) {
        RoutineVariables outer = context.writeScope().variables();
        return text -> outer.and(values.in(text));
    }

    /**
     * Parses each SQL string that the expression may evaluate to. {@code variables} returns the variables in scope for
     * a given string.
     */
    private List<ParseContext> parse(int at, Range expression, int end, Function<Tokens, RoutineVariables> variables) {
        StringExpressions.Texts sql = strings.of(context, expression);
        Tokens statement = code.part(at, Math.min(code.size(), Math.max(end, at + 1)));
        if (!sql.unread().report(context, statement, !sql.complete()) && !sql.complete()) {
            context.add(new Write.UnknownText(statement, context.writeScope()));
        }
        List<ParseContext> passes = new ArrayList<>();
        for (SqlText text : sql.known()) {
            context.batch().mayReadMore(text.length());
            context.nested(text, context.writeScope().inExecutedText(), context.batch())
                    .ifPresent(inner -> {
                        inner.setScope(inner.writeScope()
                                .with(variables.apply(inner.code().tokens())));
                        StatementDispatcher.parse(inner);
                        passes.add(inner);
                    });
        }
        return passes;
    }
}
