package dev.fencing.java.jobs.summaries;

import dev.fencing.finding.Provenance;
import dev.fencing.finding.WriteContext;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.locks.Locks;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.Constants;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.BoundValue.Constant;
import dev.fencing.sqlrules.parse.BindParameters;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the constants that the program passes for a bound value, as {@code Status.DONE} in
 * {@code jobs.purge(Status.DONE)}. The elements of a list count as its constants. One unknown value or caller leaves
 * none.
 */
public final class PassedConstants {

    /**
     * A name in a statement that stands for a parameter itself, or for the name of its enum constant. The lexer drops
     * the last parenthesis of {@code :#{#status.name()}}.
     */
    private static final Pattern WHOLE_PARAMETER = Pattern.compile("([\\w$]*+)(\\.name\\(?)?");

    /**
     * An expression whose value may be bound.
     *
     * @param isInPlace whether the library gets it at once, so that no code can change a list
     * @param conversion the method that turns an enum constant into a string on the way; empty if there is none
     */
    private record Source(Mention value, boolean isInPlace, String conversion) {}

    private final ProgramIndex module;
    private final IdentityHashMap<Object, List<Constant>> known = new IdentityHashMap<>();

    private PassedConstants(ProgramIndex module) {
        this.module = module;
    }

    public static PassedConstants of(ProgramIndex module) {
        return module.shared(PassedConstants.class, "", () -> new PassedConstants(module));
    }

    /** Returns a context that knows only the values which {@link #boundIn} describes. */
    public WriteContext contextOf(Member method, SqlUse use) {
        return WriteContext.NONE.with(List.of(), (name, ordinal) -> boundIn(method, use, name, ordinal));
    }

    /**
     * Describes a bind parameter of a method that a library implements, if its callers pass constants or one column.
     */
    public Optional<BoundValue> boundIn(Member method, SqlUse use, String name, int ordinal) {
        return constantsIn(method, use, name, ordinal).or(() -> Locks.of(module).boundIn(method, name, ordinal));
    }

    /** The same, but only for constants. */
    public Optional<BoundValue> constantsIn(Member method, SqlUse use, String name, int ordinal) {
        List<Parameter> parameters = method.method().parameters();
        Matcher whole = WHOLE_PARAMETER.matcher(name);
        if (!whole.matches()) {
            return Optional.empty();
        }
        int position = use.bound(whole.group(1), ordinal, new BindParameters(parameters.size()))
                .map(bound -> bound.source() instanceof Provenance.Other other && !other.isForeign()
                        ? parameters.stream().map(Parameter::name).toList().indexOf(other.code())
                        : -1)
                .orElseGet(() -> onlyList(method));
        if (position < 0) {
            return Optional.empty();
        }
        List<Constant> constants = search(parameters.get(position), () -> arguments(method, position, ""));
        if (whole.group(2) != null) {
            constants = constants.stream().allMatch(PassedConstants::isEnum)
                    ? constants.stream()
                            .map(each -> Constant.string(each.value()))
                            .toList()
                    : List.of();
        }
        boolean isNative = method.method().annotations().stream()
                .anyMatch(each -> each.is("NativeQuery")
                        || each.value("nativeQuery")
                                .filter(value -> !Trees.isLiteral(value, "false"))
                                .isPresent());
        return with(
                BoundValue.named(parameters.get(position).name() + (whole.group(2) == null ? "" : ".name()")),
                constants,
                isNative);
    }

    /**
     * Returns the position of the only parameter that has elements, or -1. A name that no parameter has is the item of
     * a mapper's loop over that one.
     */
    public int onlyList(Member method) {
        List<Parameter> parameters = method.method().parameters();
        List<Parameter> others = parameters.stream()
                .filter(each -> {
                    String type = module.qualified(each.type(), method.in());
                    return each.many()
                            || !(Containers.isValue(type)
                                    || module.signature(type)
                                            .filter(ProgramIndex.Known::isEnum)
                                            .isPresent());
                })
                .toList();
        return others.size() == 1
                        && (others.get(0).many()
                                || Containers.isContainer(
                                        module.qualified(others.get(0).type(), method.in())))
                ? parameters.indexOf(others.get(0))
                : -1;
    }

    /** Adds the constants to the description of a value that a method binds itself. */
    BoundValue addTo(BoundValue described, Mention value, SqlUse use) {
        boolean isNative = use.language() != Operation.Language.ENTITIES
                && use.library().filter(each -> each.name().equals("JPA")).isPresent();
        return described.constant().isPresent() || !described.choices().isEmpty()
                ? described
                : with(described, search(value.at(), () -> List.of(new Source(value, true, ""))), isNative)
                        .orElse(described);
    }

    /** A native query of JPA binds an enum in its own way, whatever the entity's mapping is. */
    private static Optional<BoundValue> with(BoundValue value, List<Constant> constants, boolean isNative) {
        return constants.isEmpty() || (isNative && constants.stream().anyMatch(PassedConstants::isEnum))
                ? Optional.empty()
                : Optional.of(value.passing(constants));
    }

    private static boolean isEnum(Constant constant) {
        return !constant.enumNames().isEmpty();
    }

    private List<Constant> search(Object key, Supplier<List<Source>> first) {
        if (!known.containsKey(key)) {
            known.put(key, Budget.separately(() -> constants(first.get())).orElse(List.of()));
        }
        return known.getOrDefault(key, List.of());
    }

    private List<Constant> constants(List<Source> first) {
        if (first.isEmpty()) {
            return List.of();
        }
        Set<Constant> found = new LinkedHashSet<>();
        Worklist<Source> pending =
                Worklist.byIdentity(first.get(0), each -> each.value().at());
        first.forEach(pending::add);
        for (Source next : pending) {
            Budget.spend(50);
            BodyTypes types = BodyTypes.in(module, next.value().member());
            Optional<Constant> constant = constant(types, next);
            List<Source> sources = constant.isPresent() ? List.of() : sources(types, next);
            if (constant.isEmpty() && sources.isEmpty()) {
                return List.of();
            }
            constant.ifPresent(found::add);
            sources.forEach(pending::add);
        }
        return List.copyOf(found);
    }

    private Optional<Constant> constant(BodyTypes types, Source source) {
        Expression value = source.value().at();
        if (!source.conversion().isEmpty()) {
            return Constants.converted(types, value, source.conversion());
        }
        return value instanceof Expression.Call call && call.arguments().isEmpty()
                ? Constants.converted(types, types.receiver(call), call.name())
                : Constants.of(types, value);
    }

    /** Returns all expressions whose value one may have; none if they are unknown. */
    private List<Source> sources(BodyTypes types, Source source) {
        Member member = source.value().member();
        Expression value = source.value().at();
        BodySyntax syntax = types.syntax();
        String conversion = source.conversion();
        int position = syntax.variable(value).map(member::positionOf).orElse(-1);
        if (position >= 0) {
            return syntax.isReassigned(value) ? List.of() : arguments(member, position, conversion);
        }
        List<Expression> own = Stream.concat(syntax.sources().of(value).stream(), iterated(syntax, value).stream())
                .toList();
        if (own.isEmpty() && value instanceof Expression.Call call) {
            if (call.arguments().isEmpty() && Set.of("name", "toString").contains(call.name())) {
                return call.receiver().filter(any -> conversion.isEmpty()).stream()
                        .map(each -> new Source(new Mention(member, each), false, call.name()))
                        .toList();
            }
            String owner = call.receiver().map(Trees::nameOf).orElse("");
            // The text of a list is not that of its elements.
            own = !conversion.equals("toString") && Containers.listsElements(owner, call.name(), source.isInPlace())
                    ? call.arguments()
                    : List.of();
        }
        Stream<Mention> ofField = types.field(value).filter(each -> each.field().isFinal()).stream()
                .flatMap(each -> new Usages(module).initialValue(each).stream());
        return (own.isEmpty() ? ofField : own.stream().map(each -> new Mention(member, each)))
                .map(each -> new Source(each, false, conversion))
                .toList();
    }

    /** Returns the list whose elements the variable of a for-each loop takes. */
    private static Optional<Expression> iterated(BodySyntax syntax, Expression name) {
        return syntax.variable(name)
                .flatMap(variable -> syntax.container(variable.declaration()))
                .flatMap(around -> around instanceof Statement.Loop loop ? loop.over() : Optional.empty());
    }

    /** Returns what is passed for a parameter; nothing if a caller may be unknown. */
    private List<Source> arguments(Member method, int position, String conversion) {
        boolean isMany = method.method().parameters().get(position).many();
        if (method.method().name().equals(BodySyntax.CONSTRUCTOR)
                || (isMany && method.hasBody())
                || hasUnseenCaller(method)) {
            return List.of();
        }
        List<List<Source>> passed = new Usages(module)
                .callsAnywhere(method)
                .map(use -> use.at() instanceof Expression.Call call
                        ? call.arguments().stream()
                                .skip(position)
                                .limit(isMany ? call.arguments().size() : 1)
                                .map(each -> new Source(new Mention(use.member(), each), !method.hasBody(), conversion))
                                .toList()
                        : List.<Source>of())
                .toList();
        return passed.contains(List.<Source>of())
                ? List.of()
                : passed.stream().flatMap(List::stream).toList();
    }

    private boolean hasUnseenCaller(Member method) {
        CallGraph graph = CallGraph.of(module);
        EntryPoints entries = EntryPoints.of(graph);
        return (method.hasBody()
                        && (entries.isCalledByFramework(method)
                                || entries.of(method).isPresent()))
                || entries.mayHaveUnseenCaller(method)
                || Links.of(graph).to(method).stream()
                        .anyMatch(link -> link.caller().isCompiled()
                                || !link.call().name().equals(method.method().name()));
    }
}
