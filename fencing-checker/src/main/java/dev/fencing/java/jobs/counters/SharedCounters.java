package dev.fencing.java.jobs.counters;

import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.context.EpochCounters;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the shared counters that Java sources name. */
public final class SharedCounters {

    private SharedCounters() {}

    public static EpochCounters in(ProgramIndex module, Declarations declarations) {
        // This is the first question that a build asks with its declarations.
        EpochTypes.of(module).declare(declarations);
        return module.shared(EpochCounters.class, declarations.claims().toString(), () -> find(module, declarations));
    }

    private static EpochCounters find(ProgramIndex module, Declarations declarations) {
        return EpochCounters.DEFAULT
                .andOfClaims(
                        module.files().stream()
                                .filter(file -> declarations.claims().stream()
                                        .anyMatch(table -> file.text()
                                                .toLowerCase(Locale.ROOT)
                                                .contains(table.epochColumn())))
                                .map(file -> SourceText.compact(file, SourceText.all(file)))
                                .toList(),
                        declarations)
                .and(passedToRuntime(module));
    }

    /** Returns the names that are passed to the runtime, as they are written. */
    public static List<String> ofRuntime(ProgramIndex module) {
        return passedToRuntime(module).distinct().toList();
    }

    /**
     * Returns the counter of each job table that the sources build with one. A table or counter whose name is not a
     * constant appears as a question mark.
     */
    public static Map<String, String> ofJobTables(ProgramIndex module) {
        Map<String, String> counters = new TreeMap<>();
        for (CounterSettings.Chain table :
                CounterSettings.of(CallGraph.of(module)).jobTables()) {
            table.counter()
                    .ifPresent(counter -> counters.merge(
                            table.table(), counter, (one, other) -> one.equals(other) ? one : CounterSettings.UNKNOWN));
        }
        return counters;
    }

    /** Whether the sources build a job table for the runtime, and always with a shared counter. */
    public static boolean isUsedFor(TableName table, ProgramIndex module) {
        List<CounterSettings.Chain> chains =
                CounterSettings.of(CallGraph.of(module)).jobTables();
        Predicate<CounterSettings.Chain> isOwn = chain -> table.matches(Names.table(chain.table()));
        return chains.stream().anyMatch(isOwn)
                && chains.stream()
                        .filter(isOwn.or(chain -> chain.table().equals(CounterSettings.UNKNOWN)))
                        .allMatch(chain -> chain.counter().isPresent());
    }

    private static Stream<String> passedToRuntime(ProgramIndex module) {
        return module.files().stream()
                .filter(file -> file.text().contains(FencingRuntime.SHARED_COUNTER))
                .flatMap(file -> passedToRuntime(module, file));
    }

    private static Stream<String> passedToRuntime(ProgramIndex module, SourceFile file) {
        CallGraph graph = CallGraph.of(module);
        return graph.members(file).stream()
                .flatMap(member -> graph.body(member).syntax().calls().stream()
                        .filter(call -> call.name().equals(FencingRuntime.SHARED_COUNTER))
                        .flatMap(call -> call.arguments().stream())
                        .flatMap(name -> module.strings(name, member.in()).stream()));
    }
}
