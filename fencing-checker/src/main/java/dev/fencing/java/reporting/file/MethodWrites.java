package dev.fencing.java.reporting.file;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.jobs.summaries.RowOfCall;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.Writes;
import dev.fencing.sqlrules.check.RowOfStatement;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the statements by which a method and its callees write. It may miss some, so it proves nothing. */
public final class MethodWrites {

    /** A write. {@code tables} has the names that its target may have, and is empty if that is computed. */
    public record Found(Write write, List<TableName> tables) {
        public boolean mayWrite(TableName table) {
            return tables.isEmpty() || tables.stream().anyMatch(table::matches);
        }
    }

    private final DeclaredSql declared;
    private final MethodSummaries summaries;

    public MethodWrites(DeclaredSql declared, MethodSummaries summaries) {
        this.declared = declared;
        this.summaries = summaries;
    }

    /** Only a method that has no body, or that calls a database library, is worth evaluating. */
    public static boolean mayHaveStatements(TypedBody body) {
        Member method = body.member();
        return !method.isCompiled()
                && (!method.hasBody()
                        || body.syntax().calls().stream()
                                .anyMatch(call -> !body.operations(call).isEmpty()));
    }

    /** Returns a method and those that it reaches by calls. */
    public Set<Callee> reachedFrom(Callee method) {
        return Worklist.closure(
                List.of(method), next -> summaries.bodies(next).stream().flatMap(MethodSummaries::callees));
    }

    /** Returns the writes of the method itself, in its body, its annotations or its mapper file. */
    public Stream<Found> in(Callee method) {
        return uses(method).flatMap(this::in);
    }

    /** Returns the statements of the method itself. */
    public Stream<SqlUse> uses(Callee method) {
        Stream<SqlUse> inBody = summaries.bodies(method).stream().flatMap(body -> body.uses().stream());
        return Stream.concat(declared.uses(method).stream(), inBody);
    }

    public Stream<ParsedSql> texts(SqlUse use) {
        return declared.texts(use);
    }

    /** Returns the rows that a statement of a member selects, in terms of that member's parameters. */
    public RowOfCall.Row selected(Member member, SqlUse use, ParsedSql sql, RowOfStatement rows) {
        return summaries.rowOfCall().selected(member, use, sql, rows);
    }

    public Stream<Found> in(SqlUse use) {
        return texts(use).flatMap(sql -> sql.writes().stream()).map(write -> new Found(write, tablesOf(write, use)));
    }

    /** Returns the columns that the fenced writes of a table assign. */
    public Set<String> assignedByJobs(TableName table) {
        ProgramIndex module = declared.module();
        CallGraph graph = CallGraph.of(module);
        Stream<Found> ofMethods = graph.inFilesWith("FencedWrite")
                .map(module.methods()::callee)
                .filter(Callee::isFencedWrite)
                .flatMap(method -> reachedFrom(method).stream())
                .distinct()
                .flatMap(this::in);
        Stream<Found> ofConstants =
                graph.inFilesWith("FencedStatement").map(graph::body).flatMap(this::declaredIn);
        return Stream.concat(ofMethods, ofConstants)
                .filter(found -> found.mayWrite(table))
                .flatMap(found -> assigned(found, table))
                .collect(Collectors.toSet());
    }

    /** The SQL of a {@code FencedStatement} is in its constant, and not in the method that executes it. */
    private Stream<Found> declaredIn(TypedBody body) {
        return body.syntax().calls().stream()
                .filter(call -> body.owner(call).equals(FencingRuntime.STATEMENT))
                .flatMap(call -> call.arguments().stream().limit(1))
                .flatMap(sql -> declared.module().strings(sql, body.member().in()).stream())
                .flatMap(sql -> declared.module().sql().parse(SqlText.of(sql)).writes().stream())
                .map(write -> new Found(write, Target.tableOf(write).stream().toList()));
    }

    /** Returns the columns that a write assigns. JPQL names an attribute, so that stands for its column too. */
    public Stream<String> assigned(Found found, TableName table) {
        List<String> names = Writes.assignments(found.write()).stream()
                .map(Assignment::column)
                .toList();
        ProgramIndex module = declared.module();
        Stream<String> mapped = Entities.of(module).all().stream()
                .filter(entity -> entity.rows().stream().anyMatch(table::matches))
                .flatMap(entity -> module.hierarchy(entity.in()).stream().flatMap(Known::fields))
                .filter(field -> names.stream().anyMatch(field.field().name()::equalsIgnoreCase))
                .map(field -> Attribute.of(module, field).column(module));
        return Stream.concat(names.stream(), mapped);
    }

    private List<TableName> tablesOf(Write write, SqlUse use) {
        List<TableName> named = Target.tableOf(write).stream().toList();
        if (!named.isEmpty()
                && Set.of(Operation.Language.ENTITIES, Operation.Language.UNKNOWN)
                        .contains(use.language())) {
            for (Entity entity : Entities.of(declared.module()).all()) {
                if (entity.name().equalsIgnoreCase(named.get(0).name())) {
                    return entity.rows();
                }
            }
        }
        return named;
    }
}
