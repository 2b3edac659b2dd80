package dev.fencing.java.program.types;

import dev.fencing.java.libraries.Frameworks;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.NullDefaults;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.Callee;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds every value that a final field can have, for a proof. Each answer is empty if one may be missing. */
record FinalFields(ProgramIndex module) {

    /** Returns the final field that an expression reads, directly or through an accessor. */
    Optional<KnownField> readBy(BodyTypes types, Expression access) {
        Optional<KnownField> field = types.field(access);
        if (access instanceof Expression.Call call && call.arguments().isEmpty()) {
            List<Member> bodies =
                    types.callees().of(call).map(module.methods()::bodies).orElse(List.of());
            field = bodies.isEmpty()
                    ? module.field(types.callees().receiverType(call), Names.property(call.name()))
                    : Trees.onlyResult(bodies.get(0).method())
                            .filter(any -> bodies.size() == 1)
                            .flatMap(BodyTypes.in(module, bodies.get(0))::ownField);
        }
        return field.filter(each -> each.field().isFinal());
    }

    /** Returns its values in all objects. */
    List<Mention> values(KnownField known) {
        Optional<Expression> initializer = known.field().initializer();
        if (initializer.isPresent()) {
            return List.of(new Mention(Member.of(known), initializer.get()));
        }
        TypeDeclaration type = known.in().type();
        if (type.kind() == TypeDeclaration.Kind.RECORD
                || type.annotations().stream().anyMatch(each -> each.type().endsWith("Constructor"))) {
            // A generated constructor assigns it too.
            return List.of();
        }
        return new Usages(module)
                .writes(known).stream()
                        .map(write -> write.at() instanceof Expression.Assignment assignment
                                ? new Mention(write.member(), assignment.value())
                                : write)
                        .toList();
    }

    /** Returns its values in the object that one expression makes. */
    List<Mention> values(KnownField known, Member maker, Expression.New made) {
        BodyTypes types = BodyTypes.in(module, maker);
        TypeDeclaration type = known.in().type();
        if (made.body().isPresent() || !types.type(made).name().equals(type.qualifiedName()) || known.isStatic()) {
            return List.of();
        }
        if (type.kind() == TypeDeclaration.Kind.RECORD) {
            int position = MethodLookup.components(type, made.arguments().size())
                    .indexOf(known.field().name());
            return position < 0 || mayChange(known, made.arguments().size())
                    ? List.of()
                    : List.of(new Mention(maker, made.arguments().get(position)));
        }
        Optional<Member> constructor = types.callees().of(made).flatMap(module.methods()::signature);
        return values(known).stream()
                .map(value -> {
                    BodySyntax syntax = BodyTypes.in(module, value.member()).syntax();
                    int position = syntax.variable(value.at())
                            .filter(any ->
                                    !syntax.isReassigned(value.at()) && constructor.equals(Optional.of(value.member())))
                            .map(value.member()::positionOf)
                            .orElse(-1);
                    return position < 0
                            ? value
                            : new Mention(maker, made.arguments().get(position));
                })
                .toList();
    }

    /** Returns the calls of a method or constructor; none if a framework may call it too. */
    List<Mention> calls(Member target) {
        Method method = target.method();
        if (Names.hasAnnotation(method.annotations(), Frameworks::injects)) {
            return List.of();
        }
        if (!method.name().equals(BodySyntax.CONSTRUCTOR)) {
            return new Usages(module).calls(target);
        }
        TypeDeclaration type = target.in().type();
        if (!type.annotations().isEmpty()
                && module.methods().of(target.in(), BodySyntax.CONSTRUCTOR).size() == 1) {
            return List.of();
        }
        return Stream.of(type.name(), "this", "super", "new")
                .flatMap(module.mentions()::find)
                .filter(use -> constructs(use, target))
                .toList();
    }

    private boolean constructs(Mention use, Member constructor) {
        if (!Trees.nameOf(use.at()).isEmpty() || use.at() instanceof Expression.ClassLiteral) {
            return false;
        }
        BodyTypes types = BodyTypes.in(module, use.member());
        Expression.Call call = types.syntax().asCall(use.at());
        String owner = types.callees()
                .constructor(call)
                .map(Callee::owner)
                .orElseGet(() -> use.at() instanceof Expression.Call
                        ? ""
                        : types.callees().receiverType(call));
        return owner.equals(constructor.className())
                && (use.at() instanceof Expression.Reference
                        || MethodLookup.takes(
                                constructor.method(), call.arguments().size()));
    }

    /** Whether a record's constructor with so many parameters may store another value than its argument. */
    private boolean mayChange(KnownField component, int parameters) {
        String name = component.field().name();
        return Member.of(component.in()).stream().filter(Member::isConstructor).anyMatch(each -> {
            BodySyntax syntax = BodyTypes.in(module, each).syntax();
            return (each.method().parameters().size() == parameters
                            && syntax.calls().stream()
                                    .anyMatch(call -> call.name().equals("this")))
                    || syntax.nodes(Expression.Assignment.class)
                            .anyMatch(write -> Trees.nameOf(write.target()).equals(name)
                                    && !new NullDefaults(syntax).keeps(write));
        });
    }
}
