package dev.fencing.java.checks.sql;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteContext;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.flow.models.orm.ImplicitWrites;
import dev.fencing.java.flow.models.orm.RecordColumns;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.allowance.AllowanceTerms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Applies {@code @NonJobWriter} declarations to SQL, and validates them. */
public record NonJobWriters(ProgramIndex module) {

    /** Returns the tables that are declared for SQL at this position, each with its reason. */
    Map<TableName, String> at(MethodState body, SqlUse use) {
        Map<TableName, String> tables = new MemberRoles(module)
                .nonJobTables(body.place().in(), body.place().method());
        return tables.isEmpty()
                        || body.rights(use).isSome()
                        || isInExecution(body, use.at())
                        || isInJobCode(body, use.at())
                ? Map.of()
                : tables;
    }

    /** Whether a write is allowed by one of these declarations, and not by an allowance. */
    boolean allow(MethodState body, SqlUse use, WriteSite site) {
        return site.status() == WriteSite.Status.ALLOWED
                && at(body, use).values().stream().map(site::ofNonJobWriter).anyMatch(site::equals);
    }

    /** Returns the write of a jOOQ record that leaves the epoch alone, if that is what a generated statement is. */
    public Optional<WriteSite> recordWrite(MethodState body, SqlUse use, Declarations declared) {
        return use.generated()
                .flatMap(kind -> ImplicitWrites.table(use)
                        .flatMap(declared::fenced)
                        .filter(FencedTable::hasEpochColumn)
                        .flatMap(table -> new WriteContext(false, true, at(body, use))
                                .nonJobReason(table.name())
                                .filter(any -> new RecordColumns(module, body.types(), table).keepsEpoch(use.at()))
                                .map(reason -> new WriteSite(
                                                table.name().toString(),
                                                kind,
                                                body.file().path(),
                                                use.at().start(),
                                                WriteSite.Status.FENCED,
                                                "")
                                        .having(use.effect().orElseThrow())
                                        .ofNonJobWriter(reason))));
    }

    /** Returns the invalid declarations in a type and its members. */
    public List<Finding> validate(Known in, Declarations declared) {
        List<Finding> findings = new ArrayList<>();
        validate(in, in.type().annotations(), declared).ifPresent(findings::add);
        in.type()
                .methods()
                .forEach(method -> onJob(in, method)
                        .or(() -> validate(in, method.annotations(), declared))
                        .ifPresent(findings::add));
        in.type().types().forEach(type -> findings.addAll(validate(new Known(in.file(), type), declared)));
        return findings;
    }

    private Optional<Finding> onJob(Known in, Method method) {
        return annotation(in, method.annotations())
                .filter(any -> new FencedJobMethods(CallGraph.of(module))
                        .annotation(new Member(in, method))
                        .isPresent())
                .map(annotation -> new Problem(
                                Rule.InvalidAllowance,
                                annotation.span(),
                                "This @NonJobWriter is on a @FencedJob method, which is a job.",
                                "Remove @NonJobWriter. If web code needs the same write, give it a method of its own.")
                        .in(in.file()));
    }

    private Optional<Finding> validate(Known in, List<Annotation> annotations, Declarations declared) {
        return annotation(in, annotations)
                .flatMap(annotation -> problem(in, annotation, declared).map(problem -> problem.in(in.file())));
    }

    private Optional<Problem> problem(Known in, Annotation annotation, Declarations declared) {
        List<String> tables = module.strings(annotation, "tables", in);
        if (tables.isEmpty()) {
            return Optional.of(invalid(annotation, "names no table", "List the fenced tables that it writes."));
        }
        if (!AllowanceTerms.isReason(reason(in, annotation))) {
            return Optional.of(invalid(annotation, "has no reason", "Say in the reason who writes these tables."));
        }
        return tables.stream()
                .filter(table -> declared.fenced(Names.table(table)).isEmpty()
                        && declared.claim(Names.table(table)).isEmpty())
                .findFirst()
                .map(table -> invalid(
                        annotation,
                        "names " + table + ", which is neither a fenced table nor a claim table",
                        "List only declared tables, spelled as in their declarations."));
    }

    private static Problem invalid(Annotation annotation, String problem, String fix) {
        return new Problem(Rule.InvalidAllowance, annotation.span(), "This @NonJobWriter " + problem + ".", fix);
    }

    private boolean isInJobCode(MethodState body, Span at) {
        return body.place()
                .member()
                .map(CallGraph.of(module)::body)
                .flatMap(code -> code.syntax().calls().stream()
                        .filter(call -> call.span().contains(at))
                        .min(Comparator.comparingInt(
                                call -> call.span().end() - call.span().start()))
                        .flatMap(call -> JobCode.of(module).at(code, call)))
                .isPresent();
    }

    private static boolean isInExecution(MethodState body, Span at) {
        return body.executions().stream().anyMatch(run -> run.contains(at));
    }

    private Optional<Annotation> annotation(Known in, List<Annotation> annotations) {
        return module.names(in.file()).ours(annotations, "NonJobWriter");
    }

    private String reason(Known in, Annotation annotation) {
        return module.string(annotation, "reason", in).strip();
    }
}
