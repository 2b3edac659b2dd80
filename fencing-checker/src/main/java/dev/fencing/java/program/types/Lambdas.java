package dev.fencing.java.program.types;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.resolve.Implementations;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the lambdas and method references that may implement an interface. */
public final class Lambdas {

    private final ProgramIndex module;
    private final Map<String, List<Mention>> byType = new HashMap<>();

    private Lambdas(ProgramIndex module) {
        this.module = module;
    }

    public static Lambdas of(ProgramIndex module) {
        return module.shared(Lambdas.class, "", () -> new Lambdas(module));
    }

    /** Whether an expression is a lambda, a method reference or an anonymous class. */
    public static boolean isClosure(Expression value) {
        return Trees.isFunction(value)
                || (value instanceof Expression.New made && made.body().isPresent());
    }

    /** Returns the bodies that a call may run; none if a lambda may implement the method too. */
    public List<Member> allBodies(Callee callee) {
        List<Member> certain = module.methods().bodies(callee);
        List<Member> named = module.methods().namedBodies(callee);
        return certain.size() == named.size() || !implementing(callee.owner()).isEmpty() ? certain : named;
    }

    /** Returns those that are not only called by the method that they are written in, or are passed to. */
    public List<Mention> escaping(String type) {
        return implementing(type).stream().filter(each -> !isOnlyCalled(each)).toList();
    }

    public List<Mention> implementing(String type) {
        return byType.computeIfAbsent(type, key -> isFunctional(type) ? search(type) : List.of());
    }

    /** Whether a call runs the one abstract method of a functional interface. */
    public boolean isInvocation(BodyTypes types, Expression.Call call) {
        return isFunctional(types.callees().receiverType(call))
                && (types.callees().hasSource(call)
                        ? types.callees()
                                .of(call)
                                .flatMap(module.methods()::withBody)
                                .isEmpty()
                        : call.name().matches("get(As.*)?|apply.*|accept|test|run"));
    }

    private boolean isFunctional(String type) {
        return module.type(type)
                .map(in -> Implementations.isFunction(in.type()))
                .orElseGet(() -> type.startsWith("java.util.function.") || Callbacks.returnsNothing(type));
    }

    private List<Mention> search(String type) {
        List<Mention> found = new ArrayList<>();
        for (SourceFile file : module.files()) {
            for (Member member : module.mentions().members(file)) {
                String text = file.written(member.method().span());
                if (text.contains("->") || text.contains("::")) {
                    BodyTypes types = BodyTypes.in(module, member);
                    types.syntax().expressions().stream()
                            .filter(each -> isClosure(each) && !(each instanceof Expression.New))
                            .filter(each -> Budget.separately(() -> mayImplement(types, each, type))
                                    .orElse(true))
                            .forEach(each -> found.add(new Mention(member, each)));
                }
            }
        }
        return found;
    }

    private boolean mayImplement(BodyTypes types, Expression closure, String type) {
        StaticType target = new LambdaParameters(types).target(closure);
        if (target.isKnown() && !target.isAny()) {
            return module.isSubtype(target.name(), type);
        }
        Optional<Expression.Call> call = types.syntax().consumer(closure);
        if (call.isEmpty()) {
            return true;
        }
        // A library's callback has a library's type. Only a container, or a generated method, can keep another.
        StaticType receiver = types.callees().calledOn(call.get());
        if (module.type(receiver.name()).isPresent()
                || types.builtBy(types.receiver(call.get())).isPresent()) {
            return true;
        }
        StaticType held = types.isStatic(call.get()) ? new LambdaParameters(types).target(call.get()) : receiver;
        return Containers.takesElement(call.get().name())
                && (held.element().isAny() || module.isSubtype(held.element().name(), type));
    }

    private boolean isOnlyCalled(Mention closure) {
        BodyTypes types = BodyTypes.in(module, closure.member());
        Optional<Statement.Local> local = types.syntax().initialized(closure.at());
        if (local.isPresent()) {
            return closure.member().field().isEmpty() && isOnlyCalled(types, local.get());
        }
        return types.syntax().consumer(closure.at()).stream().anyMatch(call -> {
            int position = BodySyntax.position(call.arguments(), closure.at());
            List<Member> bodies =
                    types.callees().of(call).map(module.methods()::bodies).orElse(List.of());
            return !bodies.isEmpty()
                    && !call.name().equals(BodySyntax.CONSTRUCTOR)
                    && bodies.stream()
                            .allMatch(each ->
                                    position < each.method().parameters().size()
                                            && isOnlyCalled(
                                                    BodyTypes.in(module, each),
                                                    each.method().parameters().get(position)));
        });
    }

    private static boolean isOnlyCalled(BodyTypes types, Object variable) {
        BodySyntax syntax = types.syntax();
        return syntax.uses(variable).stream()
                .allMatch(use -> syntax.parent(use).orElse(null) instanceof Expression.Call call
                        && (syntax.consumer(use).isEmpty()
                                ? !Containers.composesFunctions(call.name())
                                : Callbacks.flow(call.name()) == Callbacks.Flow.CONSUME));
    }
}
