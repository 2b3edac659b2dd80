package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Receiver;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.types.CalleeResolver;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Summarises the SQL that a method builds from its parameters.
 *
 * @param executed the parameters that it executes as whole statements
 * @param joined the parameters that it concatenates and executes without adding SQL of its own
 * @param complete whether the method was evaluated within its budget
 */
public record StringTemplates(Set<Integer> executed, Set<Integer> joined, List<Template> templates, boolean complete) {

    /** A use of a string whose holes are parameters, and whether the method only returns it. */
    public record Template(SqlUse use, boolean returned) {
        public TextExpression text() {
            return use.text();
        }

        public boolean run() {
            return use.isRun();
        }
    }

    private record Cache(Map<Callee, StringTemplates> byMethod, IdentityHashMap<Method, List<SqlUse>> seekingNames) {
        Cache() {
            this(new HashMap<>(), new IdentityHashMap<>());
        }
    }

    private static final StringTemplates NONE = new StringTemplates(Set.of(), Set.of(), List.of(), true);
    private static final StringTemplates UNKNOWN = new StringTemplates(Set.of(), Set.of(), List.of(), false);

    public static StringTemplates of(ProgramIndex module, Callee callee) {
        Map<Callee, StringTemplates> cache =
                module.shared(Cache.class, "", Cache::new).byMethod();
        if (cache.putIfAbsent(callee, NONE) == null) {
            CalleeResolver.withBody(module, callee)
                    .filter(helper -> takesString(helper.method()))
                    .ifPresent(helper -> cache.put(
                            callee,
                            Budget.separately(() -> summarize(module, helper)).orElse(UNKNOWN)));
        }
        return cache.getOrDefault(callee, NONE);
    }

    /**
     * All callers of a private method are visible, so they are checked as if its parameters were {@code @ExecutesSql}.
     */
    public static StringTemplates ofPrivate(ProgramIndex module, Callee callee) {
        return module.methods().isPrivate(callee) ? of(module, callee) : NONE;
    }

    /** Whether the method is known to build no SQL around its parameters. */
    boolean addsNothing() {
        return complete && templates.isEmpty();
    }

    public static boolean takesString(Method method) {
        return method.parameters().stream()
                .map(Parameter::type)
                .anyMatch(
                        type -> type.endsWith("String") || type.endsWith("CharSequence") || type.endsWith("Resource"));
    }

    /**
     * Returns every use of SQL in a method, from an evaluation that seeks table names. Its holes are parameters too.
     */
    public static List<SqlUse> seekingNames(ProgramIndex module, Known in, Method method) {
        return module.shared(Cache.class, "", Cache::new)
                .seekingNames()
                .computeIfAbsent(
                        method,
                        key -> Budget.separately(() -> evaluate(module, in, method, true)
                                        .body()
                                        .uses())
                                .orElse(List.of()));
    }

    private static EvaluatedBody evaluate(ProgramIndex module, Known in, Method method, boolean seeksNames) {
        EnclosingMember place = new EnclosingMember(
                in, Optional.of(method), new Permission.None(), false, Set.of(), Set.of(), true, List.of());
        MethodState body = new MethodState(module, place, new Receiver(Optional.empty()), seeksNames);
        return EvaluatedBody.of(body, new FieldValues(module), EvaluatedBody.parameters(module, place));
    }

    private static StringTemplates summarize(ProgramIndex module, Member helper) {
        EvaluatedBody invocation = evaluate(module, helper.in(), helper.method(), false);
        // The offset of its first character identifies a string after more has been appended.
        Set<Integer> returned = new HashSet<>();
        for (Value result : invocation.results()) {
            if (result instanceof Value.Text text) {
                Expansion.of(text.text())
                        .forEach(each -> returned.add(each.atUse().sourceOffset(0)));
            }
        }
        StringTemplates summary = new StringTemplates(new HashSet<>(), new HashSet<>(), new ArrayList<>(), true);
        for (SqlUse use : invocation.body().uses()) {
            for (Alternative each : Expansion.of(use.text())) {
                boolean whole = each.isUnknown() && use.isRun();
                boolean joins = whole && each.parameters().size() > 1;
                if (whole) {
                    (joins ? summary.joined : summary.executed).addAll(each.parameters());
                }
                if (joins || (!each.isUnknown() && !each.parameters().isEmpty())) {
                    summary.templates.add(new Template(
                            use, !use.isRun() && returned.contains(each.atUse().sourceOffset(0))));
                    break;
                }
            }
        }
        return summary;
    }
}
