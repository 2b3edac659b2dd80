package dev.fencing.code.calls;

import dev.fencing.code.library.Operation;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Methods;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Facts;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.types.BodyTypes;
import dev.fencing.code.types.Repositories;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the methods of the application, overrides included, to which the calls of a member dispatch. */
public final class TypedBody {

    /** The position of the receiver among the operands of a call. */
    public static final int RECEIVER = -1;

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Member member;
    private final BodySyntax syntax;
    private final BodyTypes types;
    private final IdentityHashMap<Expression, List<Member>> targets = new IdentityHashMap<>();

    TypedBody(CallGraph graph, Member member) {
        this.graph = graph;
        this.module = graph.module();
        this.member = member;
        this.types = BodyTypes.in(module, member);
        this.syntax = types.syntax();
    }

    public Member member() {
        return member;
    }

    public BodySyntax syntax() {
        return syntax;
    }

    public BodyTypes types() {
        return types;
    }

    public StaticType type(Expression expression) {
        return types.type(expression);
    }

    public Expression receiver(Expression access) {
        return types.receiver(access);
    }

    public String owner(Expression.Call call) {
        return types.callees().receiverType(call);
    }

    /** Returns what a call passes for a parameter, or for {@link #RECEIVER}. A method reference passes its input. */
    public List<Expression> operands(Expression.Call call, int position, boolean varargs) {
        List<Expression> arguments = call.arguments();
        if (position == RECEIVER) {
            return call.name().equals(BodySyntax.CONSTRUCTOR)
                    ? List.of(call)
                    : types.named(receiver(call)).isEmpty()
                            ? List.of(receiver(call))
                            : syntax.isReference(call) ? arguments : List.of();
        }
        return syntax.isReference(call)
                ? arguments
                : arguments.stream()
                        .skip(position)
                        .limit(varargs ? arguments.size() : 1)
                        .toList();
    }

    public List<Operation> operations(Expression.Call call) {
        return types.callees().operations(call);
    }

    /** Returns the methods of the application that a call may reach: its declaration, then the overrides. */
    public List<Member> targets(Expression.Call call) {
        List<Member> known = targets.get(call);
        if (known == null) {
            known = resolve(call).stream()
                    .filter(target -> module.runTogether(member.in(), target.in()))
                    .toList();
            targets.put(call, known);
        }
        return known;
    }

    /** Returns the field of the application that a name, a field access or a generated accessor refers to. */
    public Optional<KnownField> field(Expression access) {
        Stream<String> owners = types.possibleOwners(access).stream().filter(graph::isApplication);
        if (!(access instanceof Expression.Call call)) {
            return types.property(access, owners);
        }
        return targets(call).stream().anyMatch(each -> each.method().body().isPresent())
                ? Optional.empty()
                : types.property(call, owners.flatMap(type -> Stream.concat(Stream.of(type), graph.subtypes(type))));
    }

    /** Returns the operand that a call such as {@code save(row)} or {@code row.persist()} writes. */
    public Optional<Expression> savedObject(Expression.Call call) {
        int position = operations(call).stream()
                .flatMap(each ->
                        each instanceof Operation.WritesEntity writes ? Stream.of(writes.entity()) : Stream.empty())
                .filter(each -> each < call.arguments().size()
                        && !Names.isTextType(type(call.arguments().get(each)).name()))
                .findFirst()
                .orElse(0);
        return call.arguments().isEmpty()
                ? operands(call, RECEIVER, false).stream().findFirst()
                : Optional.of(call.arguments().get(position));
    }

    /** Returns the entity type of a repository. */
    public Optional<StaticType> stored(StaticType repository) {
        return new Repositories(module).entity(repository);
    }

    private List<Member> resolve(Expression.Call call) {
        if (call.name().equals("this") || call.name().equals("super")) {
            return graph
                    .declared(
                            type(new Expression.Name(call.span(), call.name(), Facts.NONE))
                                    .name(),
                            BodySyntax.CONSTRUCTOR)
                    .stream()
                    .filter(each -> accepts(each, call))
                    .toList();
        }
        boolean virtual = !call.name().equals(BodySyntax.CONSTRUCTOR)
                && !(receiver(call) instanceof Expression.Name name
                        && name.name().equals("super"));
        for (String owner : types.possibleOwners(call)) {
            List<Member> found = Stream.concat(Stream.of(owner), virtual ? graph.subtypes(owner) : Stream.empty())
                    .flatMap(type -> nearest(type, call).stream())
                    .distinct()
                    .toList();
            if (!found.isEmpty() && stored(StaticType.of(owner)).isPresent()) {
                // The class that implements a fragment of a repository does not implement the repository.
                return Stream.concat(
                                found.stream(),
                                graph.subtypes(found.get(0).className())
                                        .filter(type ->
                                                stored(StaticType.of(type)).isEmpty())
                                        .flatMap(type -> nearest(type, call).stream()))
                        .distinct()
                        .toList();
            } else if (!found.isEmpty()) {
                // A fluent getter and setter share their name.
                List<Member> getters = found.stream()
                        .filter(each -> each.method().parameters().isEmpty()
                                && !each.method().isVoid())
                        .toList();
                return syntax.isReference(call)
                                && types.isStatic(call)
                                && !types.passesValue(call)
                                && !getters.isEmpty()
                        ? getters
                        : found;
            }
        }
        return List.of();
    }

    private List<Member> nearest(String owner, Expression.Call call) {
        List<Member> found = new ArrayList<>();
        for (Member each : graph.inherited(owner, call.name())) {
            if (!found.isEmpty() && !each.className().equals(found.get(0).className())) {
                break;
            } else if (accepts(each, call)) {
                found.add(each);
            }
        }
        return found;
    }

    /** Rules out an overload only if the type of an argument is known not to fit. */
    private boolean accepts(Member callee, Expression.Call call) {
        List<Parameter> parameters = callee.method().parameters();
        if (callee.method().isPrivate()
                && !callee.isCompiled()
                && !callee.in().file().path().equals(member.in().file().path())) {
            return false;
        }
        return syntax.isReference(call)
                || (Methods.takes(callee.method(), call.arguments().size())
                        && IntStream.range(0, parameters.size())
                                .filter(i -> !parameters.get(i).many())
                                .allMatch(i -> {
                                    String wanted = module.names(callee.in().file())
                                            .qualified(parameters.get(i).type(), callee.className());
                                    String given = type(call.arguments().get(i)).name();
                                    return !isExact(wanted)
                                            || !isExact(given)
                                            || module.withSupertypes(given).contains(wanted)
                                            || module.withSupertypes(wanted).contains(given);
                                }));
    }

    private boolean isExact(String type) {
        return Names.isTextType(type) ? type.endsWith("String") : graph.isApplication(type);
    }
}
