package dev.fencing.code.checks;

import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Permissions;
import dev.fencing.code.state.Problem;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.Finding;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.rule.Rule;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Resolves {@code @NonJobWriter} declarations, validates them, and reports job code that calls such a writer. */
public final class NonJobWriters {

    private static final Set<String> CLAIMS =
            Set.of(FencingRuntime.TOKEN, FencingRuntime.CLAIM, FencingRuntime.EXECUTION, FencingRuntime.TRANSACTION);

    private final ProgramIndex module;

    public NonJobWriters(ProgramIndex module) {
        this.module = module;
    }

    /** Returns the tables that are declared for SQL at this position, each with its reason. */
    Map<TableName, String> at(MethodState body, SqlUse use) {
        Map<TableName, String> tables = of(body.place().in(), body.place().method());
        return tables.isEmpty() || body.rights(use).isSome() || isInExecution(body, use.at()) ? Map.of() : tables;
    }

    /** Returns the tables that a method or its enclosing classes declare, each with its reason. */
    public Map<TableName, String> of(Known in, Optional<Method> method) {
        Map<TableName, String> tables = new HashMap<>();
        method.ifPresent(each -> collect(in, each.annotations(), tables));
        module.withEnclosing(in).forEach(type -> collect(type, type.type().annotations(), tables));
        return tables.isEmpty() || method.filter(each -> isJob(in, each)).isPresent() ? Map.of() : tables;
    }

    /**
     * Returns the calls by which job code would write without its claim.
     *
     * @param writes whether a method may write, as opposed to a query in an annotated class
     */
    List<Problem> callsFromJobs(MethodState body, Predicate<Callee> writes) {
        List<Problem> problems = new ArrayList<>();
        for (MethodState.Handed call : body.handed()) {
            Optional<Known> owner = module.type(call.callee().owner());
            Optional<Method> method = module.methods().declaration(call.callee());
            Map<TableName, String> tables = method.isPresent() ? of(owner.orElseThrow(), method) : Map.of();
            if (tables.isEmpty()) {
                continue;
            }
            boolean fromJob = isInExecution(body, call.call())
                    || body.place()
                            .method()
                            .filter(each -> isJob(body.place().in(), each))
                            .isPresent();
            if (fromJob
                    && (annotation(owner.orElseThrow(), method.orElseThrow().annotations())
                                    .isPresent()
                            || writes.test(call.callee()))) {
                problems.add(new Problem(
                        Rule.UnfencedWrite,
                        call.call(),
                        tables.keySet().stream().map(TableName::toString).min(Comparator.naturalOrder()),
                        "Job code calls the @NonJobWriter " + call.callee().name()
                                + ", whose writes succeed even after the claim is lost.",
                        Optional.of("Call a @FencedWrite method instead.")));
            }
        }
        return problems;
    }

    /** Returns the invalid declarations in a type and its members. */
    List<Finding> validate(Known in, Declarations declared) {
        List<Finding> findings = new ArrayList<>();
        validate(in, in.type().annotations(), declared).ifPresent(findings::add);
        in.type()
                .methods()
                .forEach(method -> validate(in, method.annotations(), declared).ifPresent(findings::add));
        in.type().types().forEach(type -> findings.addAll(validate(new Known(in.file(), type), declared)));
        return findings;
    }

    private Optional<Finding> validate(Known in, List<Annotation> annotations, Declarations declared) {
        return annotation(in, annotations)
                .flatMap(annotation -> problem(in, annotation, declared)
                        .map(problem -> new Problem(
                                        Rule.InvalidAllowance,
                                        annotation.span(),
                                        "This @NonJobWriter " + problem + ".",
                                        "List the fenced tables that it writes, and say in the reason who writes them.")
                                .in(in.file())));
    }

    private Optional<String> problem(Known in, Annotation annotation, Declarations declared) {
        List<String> tables = module.strings(annotation, "tables", in);
        if (tables.isEmpty()) {
            return Optional.of("names no table");
        }
        if (reason(in, annotation).isEmpty()) {
            return Optional.of("has no reason");
        }
        return tables.stream()
                .filter(table -> declared.fenced(Names.table(table)).isEmpty())
                .findFirst()
                .map(table -> "names " + table + ", which is not a fenced table");
    }

    private boolean isJob(Known in, Method method) {
        return Permissions.of(module, in).rights(method).permission() instanceof Permission.FencedWrite
                || Permissions.of(module, in).handles(method)
                || !module.methods().callee(in, method).epochs().isEmpty()
                || method.parameters().stream().anyMatch(each -> CLAIMS.contains(module.qualified(each.type(), in)));
    }

    private static boolean isInExecution(MethodState body, Span at) {
        return body.executions().stream().anyMatch(run -> run.contains(at));
    }

    private void collect(Known in, List<Annotation> annotations, Map<TableName, String> tables) {
        annotation(in, annotations)
                .ifPresent(annotation -> module.strings(annotation, "tables", in)
                        .forEach(table -> tables.putIfAbsent(Names.table(table), reason(in, annotation))));
    }

    private Optional<Annotation> annotation(Known in, List<Annotation> annotations) {
        return module.names(in.file()).ours(annotations, "NonJobWriter");
    }

    private String reason(Known in, Annotation annotation) {
        return module.string(annotation, "reason", in).strip();
    }
}
