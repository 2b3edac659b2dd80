package dev.fencing.code.dataflow;

import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.EnclosingMember;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Permissions;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Value;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Summarises the SQL that the methods of a class build from their parameters. */
public final class StringTemplates {

    /**
     * A text that a method makes of its parameters, with these as holes.
     *
     * @param run whether it runs it
     * @param given whether it gives it back and does nothing else with it
     */
    public record Template(TextExpression text, boolean run, boolean given) {}

    /**
     * What a method does with what it is given.
     *
     * @param runs the parameters whose whole text it runs
     * @param parts those that it only joins to run what comes of it
     * @param templates the texts that it makes of them
     */
    private record Summary(Set<Integer> runs, Set<Integer> parts, List<Template> templates) {
        static final Summary NONE = new Summary(Set.of(), Set.of(), List.of());
    }

    private final ProgramIndex module;
    private final ProgramIndex.Known known;
    private final IdentityHashMap<Method, Optional<Summary>> summaries = new IdentityHashMap<>();

    private final IdentityHashMap<Method, Boolean> seenByCallers = new IdentityHashMap<>();

    StringTemplates(ProgramIndex module, ProgramIndex.Known known) {
        this.module = module;
        this.known = known;
    }

    public Set<Integer> runs(Callee callee) {
        return method(callee)
                .filter(Method::isPrivate)
                .map(method -> summary(method).runs())
                .orElse(Set.of());
    }

    /** Whether a method runs what it is given, whoever may call it. */
    public boolean runs(Callee callee, int parameter) {
        return method(callee)
                .filter(method -> summary(method).runs().contains(parameter))
                .isPresent();
    }

    /** The parameters that a private method joins to a text that it runs, and puts nothing of its own to. */
    public Set<Integer> parts(Callee callee) {
        return method(callee)
                .filter(Method::isPrivate)
                .map(method -> summary(method).parts())
                .orElse(Set.of());
    }

    public List<Template> templates(Callee callee) {
        return method(callee).map(method -> summary(method).templates()).orElse(List.of());
    }

    /** Whether a method has code, and that code puts no text of its own around what it is given. */
    boolean keeps(Callee callee) {
        return method(callee)
                .filter(method ->
                        method.body().isPresent() && summary(method).templates().isEmpty())
                .isPresent();
    }

    public boolean isPrivate(Callee callee) {
        return method(callee).filter(Method::isPrivate).isPresent();
    }

    /** The method itself; empty if it is declared in another class. */
    public Optional<Method> method(Callee callee) {
        return module.methods().declaration(callee);
    }

    /** What a parameter is to the code of its method. */
    public static List<Value> parameters(
            ProgramIndex module, ProgramIndex.Known in, Method method, EnclosingMember place) {
        Names names = module.names(in.file());
        List<Value> values = new ArrayList<>();
        for (int i = 0; i < method.parameters().size(); i++) {
            Parameter parameter = method.parameters().get(i);
            boolean token =
                    Names.isToken(names.qualified(parameter.type(), in.type().qualifiedName()));
            Source source = token || place.epochs().contains(i)
                    ? new Source.Claim()
                    : place.helper()
                                    || (Permissions.isLong(parameter)
                                            && Permissions.of(module, in).isCheckedAtCallers(method))
                            ? new Source.Unknown()
                            : new Source.Other(parameter.name());
            values.add(new Value.Plain(source, Optional.empty(), Optional.of(i)));
        }
        return values;
    }

    private Summary summary(Method method) {
        Optional<Summary> done = summaries.get(method);
        if (done != null) {
            return done.orElse(Summary.NONE);
        }
        if (!takesText(method) || method.body().isEmpty()) {
            return Summary.NONE;
        }
        summaries.put(method, Optional.empty());
        EnclosingMember place = new EnclosingMember(
                known, Optional.of(method), new Permission.None(), false, Set.of(), Set.of(), true, List.of());
        MethodState body = new MethodState(module, place);
        BodyEvaluator code = new ExpressionEvaluator(body, new FieldValues(module)).code();
        List<Value> results = code.method(method, parameters(module, known, method, place));
        Set<Integer> given = new HashSet<>();
        results.stream()
                .filter(Value.Text.class::isInstance)
                .map(each -> ((Value.Text) each).text())
                .forEach(text -> Expansion.of(text).forEach(each -> given.add(beginning(each))));
        Set<Integer> runs = new HashSet<>();
        Set<Integer> parts = new HashSet<>();
        List<Template> templates = new ArrayList<>();
        for (SqlUse use : body.uses()) {
            for (Alternative each : Expansion.of(use.text())) {
                boolean whole = each.isUnknown() && use.isRun();
                boolean joins = whole && each.parameters().size() > 1;
                if (joins) {
                    parts.addAll(each.parameters());
                } else if (whole) {
                    runs.addAll(each.parameters());
                }
                if (joins || (!each.isUnknown() && !each.parameters().isEmpty())) {
                    templates.add(
                            new Template(use.text(), use.isRun(), !use.isRun() && given.contains(beginning(each))));
                    break;
                }
            }
        }
        Summary summary = new Summary(Set.copyOf(runs), Set.copyOf(parts), List.copyOf(templates));
        summaries.put(method, Optional.of(summary));
        return summary;
    }

    private static boolean takesText(Method method) {
        return method.parameters().stream()
                .anyMatch(each -> each.type().endsWith("String")
                        || each.type().endsWith("CharSequence")
                        || each.type().endsWith("Resource"));
    }

    /** Whether a text that a method makes of its parameters can be judged where it is called, each time it is. */
    public boolean isSeenByCallers(Method method) {
        // Each of many callers asks, and each answer looks at all of them.
        return seenByCallers.computeIfAbsent(
                method,
                asked -> takesText(asked) && module.memberUsers(known.file()).isOnlyCalled(known, asked));
    }

    /** Where the first character of a text stands, by which it is known again when more is made of it. */
    private static int beginning(Alternative text) {
        return text.atUse().sourceOffset(0);
    }

    public Permissions permissions() {
        return Permissions.of(module, known);
    }

    public static StringTemplates of(ProgramIndex module, ProgramIndex.Known type) {
        return module.shared(
                StringTemplates.class, type.type().qualifiedName(), () -> new StringTemplates(module, type));
    }

    /**
     * The parameters of a private method whose text it runs, although it does not say so: its callers are all at hand
     * and are looked at instead.
     */
    public static Set<Integer> runs(ProgramIndex module, Callee callee) {
        return module.type(callee.owner())
                .map(known -> of(module, known).runs(callee))
                .orElse(Set.of());
    }

    /** Whether a method among the sources runs what it is given, which a public one need not say of itself. */
    public static boolean runs(ProgramIndex module, Callee callee, int parameter) {
        return module.type(callee.owner())
                .filter(known -> of(module, known).runs(callee, parameter))
                .isPresent();
    }

    /** The parameters of a private method that are parts of a text that it runs. */
    public static Set<Integer> parts(ProgramIndex module, Callee callee) {
        return module.type(callee.owner())
                .map(known -> of(module, known).parts(callee))
                .orElse(Set.of());
    }

    /** Whether a method is declared among the sources and puts no text of its own around what it is given. */
    static boolean isKnownToKeep(ProgramIndex module, Callee callee) {
        return module.type(callee.owner())
                .filter(known -> of(module, known).keeps(callee))
                .isPresent();
    }
}
