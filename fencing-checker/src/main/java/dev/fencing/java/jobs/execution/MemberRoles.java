package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.EpochRequirements;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.tables.TableName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Reads from annotations and signatures whether code belongs to a job or to a writer that is not a job. */
public record MemberRoles(ProgramIndex module) {

    static final Set<String> CLAIMS =
            Set.of(FencingRuntime.TOKEN, FencingRuntime.CLAIM, FencingRuntime.EXECUTION, FencingRuntime.TRANSACTION);

    /** Returns the tables that {@code @NonJobWriter} declares on a method or around it, each with its reason. */
    public Map<TableName, String> nonJobTables(Known in, Optional<Method> method) {
        Map<TableName, String> tables = new HashMap<>();
        method.ifPresent(each -> collect(in, each.annotations(), tables));
        module.withEnclosing(in).forEach(type -> collect(type, type.type().annotations(), tables));
        return tables.isEmpty()
                        || method.filter(each -> isJob(new Member(in, each))).isPresent()
                ? Map.of()
                : tables;
    }

    public Map<TableName, String> nonJobTables(Member member) {
        return nonJobTables(member.in(), Optional.of(member.method()));
    }

    /** Whether the {@code @NonJobWriter} of a method or its class has {@code background = true} for some table. */
    public boolean isBackgroundWriter(Member member, Predicate<TableName> table) {
        return isBackground(member.in(), member.method().annotations(), table)
                || isBackgroundWriter(member.in(), table);
    }

    public boolean isBackgroundWriter(Known in, Predicate<TableName> table) {
        return module.withEnclosing(in).stream()
                .anyMatch(type -> isBackground(type, type.type().annotations(), table));
    }

    public boolean isJob(Member member) {
        return JobCode.of(module).of(member).isPresent();
    }

    /** Whether code is in a callback that the runtime runs under a claim. */
    public boolean isInExecution(TypedBody body, Expression code) {
        return body.syntax()
                .enclosingClosure(code)
                .filter(closure -> isInExecution(body, closure)
                        || body.syntax().consumer(closure).stream()
                                .flatMap(call -> body.operations(call).stream())
                                .anyMatch(each ->
                                        each instanceof Operation.Passes passes && CLAIMS.contains(passes.type())))
                .isPresent();
    }

    /**
     * Returns the tables of the {@code @FencedWrite} on a method or on one that it overrides; an empty list means all.
     */
    public Optional<List<TableName>> fencedWrite(Member member) {
        return module.methods()
                .callee(member)
                .fencedTables()
                .or(() ->
                        module.methods().declared(member.in(), member.method()).flatMap(Callee::fencedTables))
                .map(names -> names.stream().map(Names::table).toList());
    }

    public boolean takesEpoch(Member member) {
        return !module.methods().callee(member).epochs().isEmpty()
                // Where the callers are in view, they are the ones that hold the claim.
                || (EpochRequirements.of(module).named(member.method().name()).contains(member)
                        && !EpochRequirements.of(module).handsOn(member)
                        && CallGraph.of(module).callers(member).isEmpty())
                || takes(member, FencingRuntime.TOKEN)
                || takes(member, FencingRuntime.CLAIM);
    }

    public boolean takes(Member member, String type) {
        return module.methods().callee(member).parameterTypes().contains(type);
    }

    private boolean isBackground(Known in, List<Annotation> annotations, Predicate<TableName> table) {
        return module.names(in.file())
                .ours(annotations, "NonJobWriter")
                .filter(each -> Attribute.constants(each, "background").contains("true"))
                .filter(each -> module.strings(each, "tables", in).stream()
                        .map(Names::table)
                        .anyMatch(table))
                .isPresent();
    }

    private void collect(Known in, List<Annotation> annotations, Map<TableName, String> tables) {
        module.names(in.file())
                .ours(annotations, "NonJobWriter")
                .ifPresent(annotation -> module.strings(annotation, "tables", in)
                        .forEach(table -> tables.putIfAbsent(
                                Names.table(table),
                                module.string(annotation, "reason", in).strip())));
    }
}
