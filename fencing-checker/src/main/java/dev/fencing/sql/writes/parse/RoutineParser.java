package dev.fencing.sql.writes.parse;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.lex.StringContents;
import dev.fencing.sql.syntax.procedural.RoutineVariables;
import dev.fencing.sql.syntax.script.Batch;
import dev.fencing.sql.writes.WriteScope;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Parses CREATE and ALTER statements and anonymous blocks to find the bodies of functions, procedures, packages,
 * triggers and rules.
 */
final class RoutineParser {

    private static final Verbs BODY_STARTS = Verbs.ROW_EVENTS.and("BEGIN", "IS", "DECLARE", "CREATE");

    /** How many tokens after CREATE are searched for the object type, such as PROCEDURE. */
    private static final int MAX_HEADER = 24;

    /**
     * How many tokens are examined to recognise the start of the next routine. The longest form is {@code CREATE OR
     * REPLACE EDITIONABLE PROCEDURE}.
     */
    private static final int ROUTINE_HEADER = 5;

    private final ParseContext context;
    private final TokenCursor code;

    /** The variables of the enclosing routine, package or block, which nested routines can also see. */
    private RoutineVariables outer = RoutineVariables.NONE;

    RoutineParser(ParseContext context) {
        this.context = context;
        this.code = context.code();
    }

    /**
     * Tells {@link StatementDispatcher} how to continue after a CREATE or ALTER.
     *
     * @param statementEnd the index after the statement, or after its header if a body of further statements follows
     * @param resumeAt the index at which the caller continues
     */
    record Result(int statementEnd, int resumeAt) {}

    /** Parses the CREATE or ALTER statement at {@code at}. */
    Result parse(int at) {
        int last = Math.min(code.size(), at + MAX_HEADER);
        for (int i = at + 1; i < last; i++) {
            if (code.isAny(i, "FUNCTION", "PROCEDURE", "PROC", "EVENT", "PACKAGE")
                    || (code.is(i, "TYPE") && code.is(i + 1, "BODY"))) {
                return routine(at, i);
            }
            if (code.is(i, "TRIGGER")) {
                return code.is(at, "ALTER") && !code.is(at + 1, "TRIGGER") ? skipStatement(at) : trigger(at, i);
            }
            if (code.is(i, "RULE")) {
                return rule(at, i);
            }
            if (code.is(i, "TABLE")) {
                return table(at, i);
            }
            if ((code.is(i, "SOURCE") || code.is(i, "MODULE"))
                    && code.isAny(i - 1, "JAVA", "MLE", "EXISTS")
                    && bodyString(i) >= 0) {
                OracleSourceParser.parse(context, code.get(bodyString(i)));
                return skipStatement(at);
            }
            if (code.is(i, "ALIAS")) {
                return alias(at, i);
            }
            if (code.isAny(
                    i,
                    "VIEW",
                    "INDEX",
                    "SCHEMA",
                    "SEQUENCE",
                    "USER",
                    "ROLE",
                    "SYNONYM",
                    "TYPE",
                    "DATABASE",
                    "(",
                    ";")) {
                return skipStatement(at);
            }
        }
        return skipStatement(at);
    }

    private Result skipStatement(int at) {
        return new Result(context.endOf(at), at);
    }

    /** Parses H2's {@code CREATE ALIAS name AS $$ … $$}, a function with a Java body. */
    private Result alias(int at, int kind) {
        int source = bodyString(kind);
        if (source >= 0) {
            SqlText content = StringContents.of(code.tokens().text(), code.get(source), code.dialect());
            WriteScope scope = new WriteScope(WriteScope.Kind.ROUTINE, Optional.empty(), Optional.empty());
            context.nested(content, scope, Batch.alone(content)).ifPresent(ForeignRoutineParser::parse);
        }
        return skipStatement(at);
    }

    private Result table(int at, int kind) {
        int end = context.endOf(at);
        if (code.is(at, "CREATE")) {
            new BulkWriteParser(context, code, at, end).createTableAs(kind);
        } else {
            AlterTableWriteParser.parse(context, at, kind, end);
        }
        return new Result(end, at);
    }

    private Result routine(int at, int kind) {
        int name = kind + 1;
        name += code.is(name, "BODY") ? 1 : 0;
        name += code.is(name, "IF") ? 3 : 0;
        Optional<TargetNameParser.Found> found = TargetNameParser.at(code, name);
        int afterName = found.map(TargetNameParser.Found::end).orElse(name);
        Set<String> parameters = parameters(afterName);
        int body = code.closing(afterName) > 0 ? code.closing(afterName) + 1 : afterName;
        WriteScope.Kind scopeKind = returnsTrigger(body) ? WriteScope.Kind.TRIGGER : WriteScope.Kind.ROUTINE;
        WriteScope scope = new WriteScope(
                scopeKind,
                Optional.empty(),
                found.map(f -> code.part(f.start(), f.end()).asWritten()));
        int string = bodyString(body);
        if (string >= 0) {
            parseStringBody(string, scope, parameters, language(body));
            return new Result(context.endOf(body), at);
        }
        outer = RoutineVariables.in(code.part(body, endOfRoutine(body)), parameters);
        context.enter(scope.with(outer));
        int afterAs = code.is(kind, "PROC") || code.dialect().semicolonsAreOptional() ? afterAs(body) : body;
        return new Result(afterAs, Math.max(at + 1, afterAs));
    }

    /**
     * Returns the index of the next {@code CREATE FUNCTION} or {@code CREATE PROCEDURE}, or the end of the tokens. The
     * variables of the current routine are in scope up to there.
     */
    private int endOfRoutine(int body) {
        for (int i = body; i < code.size(); i++) {
            int last = Math.min(code.size(), i + ROUTINE_HEADER);
            if (code.is(i, "CREATE") && code.find(i, last, "FUNCTION", "PROCEDURE", "PROC") < last) {
                return i;
            }
        }
        return code.size();
    }

    /**
     * Returns the index after the AS that starts the body of an SQL Server routine, or {@code from} if there is none.
     * The AS in a parameter such as {@code @epoch AS bigint} is skipped.
     */
    private int afterAs(int from) {
        int as = code.findFirst(from, code.size(), i -> code.is(i, "AS") && !code.isKind(i - 1, TokenKind.PARAMETER));
        return as < code.size() ? as + 1 : from;
    }

    private boolean returnsTrigger(int from) {
        int returns = code.find(from, Math.min(code.size(), from + MAX_HEADER), "RETURNS");
        return code.is(returns + 1, "TRIGGER") && returns < code.size();
    }

    /** Returns the index of the string literal that contains the body, or -1 if the body is not a string. */
    private int bodyString(int from) {
        for (int i = from; i < code.size() && !code.is(i, ";"); i = code.next(i)) {
            if (code.is(i, "AS") && code.isKind(i + 1, TokenKind.STRING)) {
                return i + 1;
            }
            if (code.isAny(i, BODY_STARTS)) {
                return -1;
            }
        }
        return -1;
    }

    private String language(int from) {
        int at = code.find(from, code.size(), "LANGUAGE", ";");
        return code.has(at + 1) && code.is(at, "LANGUAGE") ? code.lowerCase(at + 1) : "";
    }

    /** Parses a routine body that is a string literal. */
    private void parseStringBody(int string, WriteScope scope, Set<String> parameters, String language) {
        if (language.equals("c") || language.equals("internal")) {
            return;
        }
        SqlText content = StringContents.of(code.tokens().text(), code.get(string), code.dialect());
        context.nested(content, scope, Batch.alone(content)).ifPresent(inner -> {
            if (!language.isEmpty() && !language.equals("sql") && !language.startsWith("plpg")) {
                ForeignRoutineParser.parse(inner);
                return;
            }
            WriteScope inside = scope.with(RoutineVariables.in(inner.code().tokens(), parameters));
            if (language.equals("sql")) {
                inner.setScope(inside);
            } else {
                inner.enter(inside);
            }
            StatementDispatcher.parse(inner);
            if (scope.kind() == WriteScope.Kind.SCRIPT) {
                context.executes(code.get(string), inner);
            }
        });
    }

    /** Returns the names of the IN and INOUT parameters of the list at {@code at}. */
    private Set<String> parameters(int at) {
        Set<String> names = new HashSet<>();
        int close = code.closing(at);
        int end = close > 0 ? close : Math.max(at, afterAs(at));
        for (Range range : code.ranges(close > 0 ? at + 1 : at, end)) {
            parameter(range, names);
        }
        return names;
    }

    private void parameter(Range range, Set<String> into) {
        int i = range.from();
        boolean out = false;
        while (i < range.to() && code.isAny(i, "IN", "OUT", "INOUT", "VARIADIC")) {
            out = code.is(i, "OUT") && !code.is(i - 1, "IN");
            i++;
        }
        boolean named =
                (i + 1 < range.to() && code.isName(i)) || (i < range.to() && code.isKind(i, TokenKind.PARAMETER));
        if (!named) {
            return;
        }
        // Oracle writes OUT after the parameter's name, as in p_count OUT NUMBER.
        out |= code.is(i + 1, "OUT");
        if (!out) {
            into.add(code.nameOf(i));
        }
    }

    /**
     * Starts the scope of a routine that is declared inside a package or another routine. The scope contains the
     * routine's own parameters and variables, and those of the enclosing code.
     */
    void enterNestedRoutine(int at) {
        if (!context.procedural() || !code.isName(at + 1)) {
            return;
        }
        int next = code.tokens().find(at + 1, "PROCEDURE", "FUNCTION");
        RoutineVariables own = RoutineVariables.in(code.part(at + 2, next), parameters(at + 2));
        context.enter(context.writeScope().with(outer.and(own)));
    }

    private Result trigger(int at, int kind) {
        int name = kind + 1;
        name += code.is(name, "IF") ? 3 : 0;
        Optional<TargetNameParser.Found> triggerName = TargetNameParser.at(code, name);
        int on = code.indexOf(name, code.size(), "ON");
        if (on < 0) {
            return skipStatement(at);
        }
        Optional<TargetNameParser.Found> table = TargetNameParser.at(code, on + 1);
        int body = table.map(TargetNameParser.Found::end).orElse(on + 1);
        if (code.dialect().semicolonsAreOptional()
                || (code.isAny(body, "AFTER", "FOR", "INSTEAD") && !code.is(body + 1, "EACH"))) {
            body = afterAs(body);
        }
        WriteScope scope = new WriteScope(
                WriteScope.Kind.TRIGGER,
                table.flatMap(TargetNameParser.Found::known),
                triggerName.map(f -> code.part(f.start(), f.end()).asWritten()));
        context.enter(scope.with(RoutineVariables.in(code.part(body, code.size()), Set.of())));
        int executes = code.find(body, Math.min(code.size(), body + MAX_HEADER), "EXECUTE");
        boolean calls = code.isAny(executes + 1, "FUNCTION", "PROCEDURE");
        return calls && executes < code.size() ? skipStatement(at) : new Result(body, body);
    }

    /** Parses PostgreSQL's {@code CREATE RULE … AS ON event TO table [WHERE …] DO [ALSO | INSTEAD] …}. */
    private Result rule(int at, int kind) {
        int to = code.find(kind, code.size(), "TO");
        Optional<TargetNameParser.Found> table = TargetNameParser.at(code, to + 1);
        int action = code.find(to, code.size(), "DO");
        Optional<String> name =
                code.has(kind + 1) ? Optional.of(code.get(kind + 1).value()) : Optional.empty();
        context.setScope(new WriteScope(WriteScope.Kind.RULE, table.flatMap(TargetNameParser.Found::known), name));
        return new Result(Math.min(action, code.size()), Math.max(at + 1, Math.min(action, code.size())));
    }

    /** Parses PostgreSQL's {@code DO [LANGUAGE x] 'body'}, and returns the index at which to continue. */
    int parseDoBlock(int at) {
        int string = at + 1;
        String language = "plpgsql";
        if (code.is(string, "LANGUAGE")) {
            language = code.has(string + 1) ? code.lowerCase(string + 1) : language;
            string += 2;
        }
        if (!code.isKind(string, TokenKind.STRING)) {
            return at;
        }
        if (code.is(string + 1, "LANGUAGE") && code.has(string + 2)) {
            language = code.lowerCase(string + 2);
        }
        parseStringBody(string, WriteScope.script(), Set.of(), language);
        return context.endOf(at);
    }

    /**
     * If the DECLARE or BEGIN at {@code at} opens an anonymous block, brings the block's variables into scope. The
     * writes in the block still count as writes of a script, not of a routine.
     */
    void enterAnonymousBlock(int at) {
        boolean first = at == 0 || code.is(at - 1, ">>");
        if (!first || context.procedural()) {
            return;
        }
        boolean block =
                code.is(at, "BEGIN") ? code.indexOf(at, code.size(), "END") > 0 : startsDeclarationSection(at + 1);
        if (block) {
            outer = context.writeScope().variables().and(RoutineVariables.in(code.tokens(), Set.of()));
            context.enter(context.writeScope().with(outer));
        }
    }

    /** Whether DECLARE starts a PL/SQL block, as opposed to declaring a T-SQL batch variable. */
    private boolean startsDeclarationSection(int name) {
        Token token = code.has(name) ? code.get(name) : code.get(name - 1);
        return token.isName() && code.indexOf(name, code.size(), "BEGIN") > 0;
    }
}
