package dev.fencing.sql.writes.parse;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A built-in function or procedure that executes SQL passed as an argument.
 *
 * @param owner the schema or package that must qualify the name; empty if the name alone identifies it
 * @param name the routine's name, in lower case
 * @param position the index of the SQL argument, from 0
 * @param hasOptionalPrefix whether the first argument, a connection or job name, may be left out, which moves the SQL
 *     one position to the left
 * @param names the parameter names under which SQL can be passed
 * @param kinds if another argument gives the type of the action, as {@code job_type} does, the types for which the
 *     action is SQL; otherwise empty
 * @param onlyConstant whether only a string literal counts as SQL
 */
record SqlExecutingRoutine(
        Optional<String> owner,
        String name,
        int position,
        boolean hasOptionalPrefix,
        Set<String> names,
        Set<String> kinds,
        boolean onlyConstant) {

    /** The names of the {@code DBMS_SCHEDULER} parameters whose value decides whether another argument is SQL. */
    private static final Set<String> KINDS = Set.of("job_type", "program_type", "attribute");

    private static final Map<String, List<SqlExecutingRoutine>> FUNCTIONS = byName(
            // PostgreSQL's dblink and pg_cron. The function query_to_xml also executes SQL, but is left out because it
            // cannot write.
            of("", "dblink", 1, "sql").withOptionalPrefix(),
            of("", "dblink_exec", 1, "sql").withOptionalPrefix(),
            of("", "dblink_open", 2, "sql").withOptionalPrefix(),
            of("", "dblink_send_query", 1, "sql"),
            of("cron", "schedule", 2, "command").withOptionalPrefix(),
            of("cron", "schedule_in_database", 2, "command"),
            of("cron", "alter_job", 2, "command"),
            // Oracle's packages, as documented in its "PL/SQL Packages and Types Reference".
            of("dbms_sql", "parse", 1, "statement"),
            of("dbms_utility", "exec_ddl_statement", 0, "parse_string"),
            of("dbms_job", "submit", 1, "what"),
            of("dbms_job", "isubmit", 1, "what"),
            of("dbms_job", "change", 1, "what"),
            of("dbms_job", "what", 1, "what"),
            of("dbms_parallel_execute", "run_task", 1, "sql_stmt"),
            of("dbms_scheduler", "create_job", 2, "job_action").onlyFor("plsql_block", "sql_script"),
            of("dbms_scheduler", "create_program", 2, "program_action").onlyFor("plsql_block", "sql_script"),
            of("dbms_scheduler", "set_attribute", 2, "value").onlyFor("job_action", "program_action"),
            // SQL Server's functions that run a query on another server.
            of("", "openquery", 1, "query"),
            of("", "openrowset", 2, "query").withConstant());

    private static final Map<String, List<SqlExecutingRoutine>> PROCEDURES = byName(
            of("", "sp_add_jobstep", 4, "@command"),
            of("", "sp_update_jobstep", 4, "@command"),
            of("", "sp_msforeachtable", 0, "@command1", "@command2", "@command3", "@precommand", "@postcommand"),
            of("", "sp_msforeachdb", 0, "@command1", "@command2", "@command3", "@precommand", "@postcommand"),
            of("", "sp_prepare", 2, "@stmt"),
            of("", "sp_prepexec", 2, "@stmt"));

    private static SqlExecutingRoutine of(String owner, String name, int position, String... names) {
        return new SqlExecutingRoutine(
                Optional.of(owner).filter(o -> !o.isEmpty()), name, position, false, Set.of(names), Set.of(), false);
    }

    private SqlExecutingRoutine withOptionalPrefix() {
        return new SqlExecutingRoutine(owner, name, position, true, names, kinds, onlyConstant);
    }

    private SqlExecutingRoutine onlyFor(String... sql) {
        return new SqlExecutingRoutine(owner, name, position, hasOptionalPrefix, names, Set.of(sql), onlyConstant);
    }

    private SqlExecutingRoutine withConstant() {
        return new SqlExecutingRoutine(owner, name, position, hasOptionalPrefix, names, kinds, true);
    }

    private static Map<String, List<SqlExecutingRoutine>> byName(SqlExecutingRoutine... all) {
        return List.of(all).stream().collect(Collectors.groupingBy(SqlExecutingRoutine::name));
    }

    /**
     * Returns the SQL-executing function that is called at {@code at}, if any. A declaration such as {@code CREATE
     * FUNCTION dblink(…)} is not a call.
     */
    static Optional<SqlExecutingRoutine> called(TokenCursor code, int at) {
        if (!code.is(at + 1, "(") || code.closing(at + 1) < 0 || !code.isName(at)) {
            return Optional.empty();
        }
        List<SqlExecutingRoutine> runners = FUNCTIONS.getOrDefault(code.lowerCase(at), List.of());
        for (SqlExecutingRoutine runner : runners) {
            boolean qualified = code.is(at - 1, ".") && code.isName(at - 2);
            boolean owned =
                    runner.owner.isEmpty() || (qualified && runner.owner.get().equals(code.lowerCase(at - 2)));
            if (owned && !code.isAny(qualified ? at - 3 : at - 1, "FUNCTION", "PROCEDURE", "ROUTINE")) {
                return Optional.of(runner);
            }
        }
        return Optional.empty();
    }

    /** Returns the SQL-executing procedure of SQL Server that has this name, such as {@code sp_add_jobstep}, if any. */
    static Optional<SqlExecutingRoutine> procedure(Target.Name name) {
        return name instanceof Target.Name.Known known
                ? PROCEDURES.getOrDefault(known.table().name(), List.of()).stream()
                        .findFirst()
                : Optional.empty();
    }

    /** Returns the arguments that contain SQL, without their parameter names. */
    List<Range> sqlArguments(List<Range> arguments, TokenCursor code) {
        if (!kinds.isEmpty() && !mayBeSql(arguments, code)) {
            return List.of();
        }
        List<Range> texts = new ArrayList<>();
        for (Range argument : arguments) {
            if (isNamed(argument, code) && names.contains(code.nameOf(argument.from()))) {
                texts.add(value(argument, code));
            }
        }
        if (texts.isEmpty()) {
            int last = arguments.size() - 1;
            boolean earlier = hasOptionalPrefix
                    && (last < position || code.isAny(arguments.get(position).from(), "TRUE", "FALSE"));
            int index = earlier ? position - 1 : position;
            if (index <= last && !isNamed(arguments.get(index), code) && mayBeText(arguments.get(index), code)) {
                texts.add(arguments.get(index));
            }
        }
        return texts;
    }

    private boolean mayBeText(Range argument, TokenCursor code) {
        return !onlyConstant || code.isKind(argument.from(), TokenKind.STRING);
    }

    /**
     * Whether the argument that gives the action's type, such as {@code job_type}, is one of {@link #kinds} or is only
     * known at run time.
     */
    private boolean mayBeSql(List<Range> arguments, TokenCursor code) {
        Optional<Range> kind = arguments.stream()
                .filter(a -> isNamed(a, code) && KINDS.contains(code.nameOf(a.from())))
                .findFirst()
                .or(() -> arguments.stream().skip(position - 1L).findFirst().filter(a -> !isNamed(a, code)));
        return kind.map(argument -> value(argument, code))
                .filter(value ->
                        !code.isKind(value.from(), TokenKind.STRING) || kinds.contains(code.lowerCase(value.from())))
                .isPresent();
    }

    /** Whether the argument is passed by name: {@code sql => …}, {@code sql := …} or {@code @command = …}. */
    static boolean isNamed(Range argument, TokenCursor code) {
        return code.isAny(argument.from() + 1, "=", "=>", ":=");
    }

    static Range value(Range argument, TokenCursor code) {
        return isNamed(argument, code) ? new Range(argument.from() + 2, argument.to()) : argument;
    }
}
