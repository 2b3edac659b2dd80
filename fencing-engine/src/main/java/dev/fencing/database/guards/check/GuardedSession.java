package dev.fencing.database.guards.check;

import dev.fencing.database.guards.GuardMode;
import dev.fencing.database.guards.GuardState;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.guards.ScriptedGuard;
import dev.fencing.database.guards.check.GuardRefusal.Runner;
import dev.fencing.finding.WriteSite;
import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sqlrules.context.DeclaredTables;
import dev.fencing.sqlrules.context.IndirectWriteFinder;
import dev.fencing.sqlrules.context.Modification;
import dev.fencing.sqlrules.context.TableResolver;
import dev.fencing.sqlrules.context.WrittenTable;
import dev.fencing.sqlrules.message.WriteKindNames;
import dev.fencing.sqlrules.parse.ParsedScript;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Follows one migration or script on a database that has guards, and collects the writes that they refuse. */
public final class GuardedSession {

    /** The declared tables, and the names through which they can be written. */
    record Tables(
            Map<TableName, GuardedTable> guarded,
            TableResolver resolver,
            Schema schema,
            IndirectWriteFinder indirect,
            IndirectWriteFinder triggered) {

        static Tables of(Declarations declarations, Schema schema) {
            DeclaredTables declared = new DeclaredTables(declarations);
            TableResolver resolver = new TableResolver(declared, List.of(), schema);
            IndirectWriteFinder indirect = IndirectWriteFinder.in(schema, declared, resolver);
            return new Tables(
                    GuardedTable.of(declarations).stream()
                            .collect(Collectors.toMap(GuardedTable::name, Function.identity())),
                    resolver,
                    schema,
                    indirect,
                    indirect.withoutForeignKeys());
        }

        List<GuardedTable> written(TableName name) {
            return resolver.written(name, schema).stream()
                    .map(WrittenTable::declared)
                    .flatMap(table -> Optional.ofNullable(guarded.get(table.name())).stream())
                    .toList();
        }
    }

    private final Tables tables;
    private final Runner runner;
    private final SessionMarks marks;
    private final List<GuardRefusal> refused = new ArrayList<>();
    private final Map<String, List<Write>> prepared = new HashMap<>();
    private GuardState guards;

    GuardedSession(Tables tables, GuardState guards, Runner runner) {
        this.tables = tables;
        this.guards = guards;
        this.runner = runner;
        this.marks = new SessionMarks(runner.isTransactional());
    }

    public GuardState guards() {
        return guards;
    }

    public List<GuardRefusal> refused() {
        return List.copyOf(refused);
    }

    void run(ParsedScript script) {
        script.forEachStep(step -> {
            Tokens statement = step.statement().tokens();
            boolean setsMarks = !script.statements().get(step.index()).dataOnly();
            int read = statement.start();
            for (Write write : step.writes().stream()
                    .sorted(Comparator.comparingInt(each -> ParsedScript.start(each.at())))
                    .toList()) {
                // A block can set a mark before its own writes.
                int before = Math.max(read, offsetIn(statement, ParsedScript.start(write.at())));
                marks.read(statement, read, before);
                read = before;
                if (write.writeScope().kind() == WriteScope.Kind.SCRIPT
                        && step.prepares().isEmpty()) {
                    check(write, script.path(), false);
                }
            }
            // The guards see the marks that are set when a prepared statement is executed.
            step.prepares().ifPresent(name -> prepared.put(name, step.writes()));
            step.executes().map(prepared::get).orElse(List.of()).forEach(write -> check(write, script.path(), true));
            if (setsMarks) {
                marks.read(statement, read, statement.end());
            }
            marks.end(statement);
            guards = guards.then(script.path(), statement, step.changes());
        });
    }

    /** Takes the marks that a script leaves, and nothing else from it. */
    void prepare(ParsedScript script) {
        script.statements()
                .forEach(each -> marks.read(
                        each.tokens(), each.tokens().start(), each.tokens().end()));
    }

    /**
     * Checks a write of a Java migration. Only its kind is known, so the table must be one that refuses all such
     * writes.
     */
    void run(WriteSite site) {
        for (GuardedTable table : tables.guarded().values()) {
            boolean always = table.order() == GuardedTable.Order.TRANSACTION
                    || (table.order() != GuardedTable.Order.COUNTER && site.effect() == WriteSite.Effect.DELETE);
            if (always && table.name().toString().equals(site.table())) {
                guardOf(table)
                        .filter(guard -> !marks.isNonJobWriter(guard.function().isPresent()))
                        .ifPresent(guard -> refused.add(new GuardRefusal(
                                site.path(),
                                site.start(),
                                site.start(),
                                site.kind(),
                                table.name(),
                                Optional.empty(),
                                RefusalReason.UNMARKED,
                                Runner.JAVA,
                                guard.function().isPresent(),
                                observes(table),
                                false)));
            }
        }
    }

    private void check(Write any, String path, boolean isPrepared) {
        if (!(any instanceof Write.ToTable write) || !(write.target().name() instanceof Target.Name.Known known)) {
            return;
        }
        Tokens at = write.at();
        for (GuardedTable table : reached(write, known.table())) {
            guardOf(table).ifPresent(guard -> {
                boolean postgreSql = guard.function().isPresent();
                RefusalReason.of(write, table, postgreSql, marks)
                        .ifPresent(refusal -> refused.add(new GuardRefusal(
                                path,
                                ParsedScript.start(at),
                                ParsedScript.end(at),
                                WriteKindNames.of(write),
                                table.name(),
                                Optional.of(
                                        StatementDigest.of(at.list().stream().map(Token::value))),
                                refusal,
                                runner,
                                postgreSql,
                                observes(table),
                                isPrepared)));
            });
        }
    }

    /** Returns the tables whose guards a write fires, also through foreign keys and triggers. */
    private Set<GuardedTable> reached(Write.ToTable write, TableName target) {
        Set<GuardedTable> reached = new LinkedHashSet<>(tables.written(target));
        if (write.at().is(0, "TRUNCATE") && write.at().hasAny("CASCADE")) {
            tables.schema().referringTo(target).forEach(child -> reached.addAll(tables.written(child.name())));
        }
        List<Modification> changes = Modification.of(write);
        for (FencedTable child : tables.indirect().of(target, changes).keySet()) {
            for (GuardedTable table : tables.written(child.name())) {
                if (guardOf(table).filter(ScriptedGuard::seesCascades).isPresent()
                        || tables.triggered().of(target, changes).containsKey(child)) {
                    reached.add(table);
                }
            }
        }
        return reached;
    }

    /** Returns a trigger of the table, unless one of them is disabled: then a repair is under way. */
    private Optional<ScriptedGuard> guardOf(GuardedTable table) {
        List<ScriptedGuard> own = guards.on(table.name());
        return own.stream()
                .findFirst()
                .filter(any -> own.stream().allMatch(guard -> guard.disabledBy().isEmpty()));
    }

    private boolean observes(GuardedTable table) {
        return guards.mode(table.name()).equals(Optional.of(GuardMode.OBSERVE));
    }

    /** Returns the offset in a statement's text that stands at a position of the file. */
    private static int offsetIn(Tokens statement, int source) {
        int low = statement.start();
        int high = statement.end();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (statement.text().sourceOffset(middle) < source) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
