package dev.fencing.code.calls;

import dev.fencing.code.library.Callbacks;
import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.Operation;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.resolve.Methods;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.resolve.TypeVariables;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Facts;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.tree.WrittenType;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Resolves the calls and field accesses of a member. */
public final class TypedBody {

    /** The position of the receiver among the operands of a call. */
    public static final int RECEIVER = -1;

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Member member;
    private final BodySyntax syntax;
    private final TypeInference types;
    private final Expression self;
    private final IdentityHashMap<Expression, List<Member>> targets = new IdentityHashMap<>();

    TypedBody(CallGraph graph, Member member) {
        this.graph = graph;
        this.module = graph.module();
        this.member = member;
        this.syntax = new BodySyntax(member.method());
        this.self = new Expression.Name(member.method().span(), "this", Facts.NONE);
        this.types = new TypeInference(module, this);
    }

    public Member member() {
        return member;
    }

    public BodySyntax syntax() {
        return syntax;
    }

    public StaticType type(Expression expression) {
        return types.of(expression);
    }

    /** Returns the object whose method or field an expression uses, or the name of its class. */
    public Expression receiver(Expression access) {
        if (access instanceof Expression.Call call) {
            return call.receiver().orElse(self);
        }
        return access instanceof Expression.Select select ? select.target() : self;
    }

    /** Returns the name of the type on which a method is called. */
    public String owner(Expression.Call call) {
        return call.receiver().isPresent() || !targets(call).isEmpty()
                ? type(receiver(call)).name()
                : module.names(member.in().file()).staticOwners(call.name()).stream()
                        .findFirst()
                        .orElse(member.className());
    }

    /** Returns what a call passes for a parameter, or for {@link #RECEIVER}. A method reference passes its input. */
    public List<Expression> operands(Expression.Call call, int position, boolean varargs) {
        List<Expression> arguments = call.arguments();
        if (position == RECEIVER) {
            return call.name().equals(Member.CONSTRUCTOR)
                    ? List.of(call)
                    : !BodySyntax.isTypeName(receiver(call))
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
        return module.withSupertypes(owner(call)).stream()
                .flatMap(type -> Libraries.ALL.operations(type, call.name()).stream())
                .toList();
    }

    /** Returns the methods of the application that a call may reach: its declaration, then the overrides. */
    public List<Member> targets(Expression.Call call) {
        List<Member> known = targets.get(call);
        if (known == null) {
            known = resolve(call);
            targets.put(call, known);
        }
        return known;
    }

    /** Returns the field that a name, a field access or a generated accessor refers to. */
    public Optional<KnownField> field(Expression access) {
        if (access instanceof Expression.Call call) {
            return call.arguments().size() > 1
                            || targets(call).stream()
                                    .anyMatch(each -> each.method().body().isPresent())
                    ? Optional.empty()
                    : owners(call)
                            .flatMap(type -> Stream.concat(Stream.of(type), graph.subtypes(type)))
                            .flatMap(type -> Stream.of(
                                            Names.property(call.name()),
                                            call.name().replaceFirst("^(set|with)", "is"))
                                    .flatMap(name -> field(type, name)))
                            .findFirst();
        }
        String name = access instanceof Expression.Select select
                ? select.name()
                : access instanceof Expression.Name simple
                                && syntax.variable(access).isEmpty()
                                && syntax.initialValue(access).isEmpty()
                        ? simple.name()
                        : "";
        return name.isEmpty()
                ? Optional.empty()
                : owners(access).flatMap(type -> field(type, name)).findFirst();
    }

    /** Whether a call of a generated accessor takes a value. */
    public boolean passesValue(Expression.Call call) {
        return !syntax.isReference(call)
                ? !call.arguments().isEmpty()
                : call.name().startsWith("set")
                        || syntax.enclosingClosure(call)
                                .flatMap(syntax::consumer)
                                .filter(consumer -> Callbacks.flow(consumer.name()) == Callbacks.Flow.CONSUME)
                                .isPresent();
    }

    /** Returns the entity type of a repository. */
    public Optional<StaticType> stored(StaticType repository) {
        WrittenType written = new WrittenType(
                repository.name(),
                repository.arguments().stream().map(StaticType::name).toList());
        TypeVariables.Scope scope = new TypeVariables.Scope(member.in(), Optional.of(member.method()));
        return module.withSupertypes(repository.name()).stream().noneMatch(Libraries::isRepository)
                ? Optional.empty()
                : module.variables()
                        .argumentsOf(written, scope, Libraries::isRepository)
                        .map(arguments -> arguments.isEmpty()
                                ? StaticType.ANY
                                : StaticType.of(module.variables().erased(arguments.get(0), scope)));
    }

    private Stream<KnownField> field(String type, String name) {
        return graph.isApplication(type) ? module.fieldSignature(type, name).stream() : Stream.empty();
    }

    /**
     * Returns the types in which to look up a member. A receiver of unknown type may be any entity that the file names.
     */
    private Stream<String> owners(Expression access) {
        if (access instanceof Expression.Name
                || (access instanceof Expression.Call call && call.receiver().isEmpty())) {
            return Stream.concat(
                    graph.enclosing(member.in()).stream()
                            .map(each -> each.type().qualifiedName()),
                    BodySyntax.calledName(access).stream()
                            .flatMap(name -> module.names(member.in().file()).staticOwners(name).stream()));
        }
        StaticType type = type(receiver(access));
        return !type.equals(StaticType.ANY)
                ? Stream.of(type.name())
                : Entities.of(module).all().stream()
                        .map(each -> each.in().type())
                        .filter(each -> member.in().file().text().contains(each.name()))
                        .map(TypeDeclaration::qualifiedName);
    }

    private List<Member> resolve(Expression.Call call) {
        if (call.name().equals("this") || call.name().equals("super")) {
            return graph
                    .declared(
                            type(new Expression.Name(call.span(), call.name(), Facts.NONE))
                                    .name(),
                            Member.CONSTRUCTOR)
                    .stream()
                    .filter(each -> accepts(each, call))
                    .toList();
        }
        boolean virtual = !call.name().equals(Member.CONSTRUCTOR)
                && !(receiver(call) instanceof Expression.Name name
                        && name.name().equals("super"));
        for (String owner : owners(call).toList()) {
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
                                && BodySyntax.isTypeName(receiver(call))
                                && !passesValue(call)
                                && !getters.isEmpty()
                        ? getters
                        : found;
            }
        }
        return List.of();
    }

    private List<Member> nearest(String owner, Expression.Call call) {
        return module.withSupertypes(owner).stream()
                .map(type -> graph.declared(type, call.name()).stream()
                        .filter(each -> accepts(each, call))
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** Rules out an overload only if the type of an argument is known not to fit. */
    private boolean accepts(Member callee, Expression.Call call) {
        List<Parameter> parameters = callee.method().parameters();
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
