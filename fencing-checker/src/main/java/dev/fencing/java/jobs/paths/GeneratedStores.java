package dev.fencing.java.jobs.paths;

import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the values that a field gets through code without a source: the constructor of a record, or a constructor,
 * setter or builder of Lombok.
 */
record GeneratedStores(CallGraph graph, KnownField field) {

    Stream<Mention> values() {
        String name = field.field().name();
        Stream<Mention> setters = Stream.of("set", "with")
                .flatMap(prefix -> graph.module().mentions().find(prefix + Names.capitalize(name)))
                .flatMap(this::passedToSetter);
        return Stream.concat(
                graph.module().mentions().find(field.in().type().name()).flatMap(this::passedAtCreation), setters);
    }

    private Stream<Mention> passedAtCreation(Mention use) {
        TypedBody body = graph.body(use.member());
        if (use.at() instanceof Expression.New created) {
            Expression.Call call = body.syntax().asCall(created);
            return body.type(created).name().equals(className()) && isGenerated(body, call)
                    ? passedToConstructor(use.member(), created.arguments())
                    : Stream.empty();
        }
        // A static factory takes the arguments of the constructor, and a builder has a method for each field.
        return body.syntax().calledOn(use.at()).stream()
                .filter(call -> body.owner(call).equals(className()) && isGenerated(body, call))
                .flatMap(call -> Stream.concat(
                        passedToConstructor(use.member(), call.arguments()),
                        body.syntax()
                                .laterSteps(call)
                                .filter(step -> step.name().equals(field.field().name()))
                                .flatMap(step -> in(use.member(), step.arguments()))));
    }

    /** A constructor takes all fields that it can assign, or the final ones. Any other may store any argument. */
    private Stream<Mention> passedToConstructor(Member caller, List<Expression> arguments) {
        List<KnownField> all = field.in()
                .fields()
                .filter(each -> !each.isStatic()
                        && !(each.field().isFinal()
                                && each.field().initializer().isPresent()))
                .toList();
        List<KnownField> taken = all.size() == arguments.size()
                ? all
                : all.stream().filter(each -> each.field().isFinal()).toList();
        if (taken.size() != arguments.size()) {
            return in(caller, arguments);
        }
        int position = taken.stream().map(KnownField::qualifiedName).toList().indexOf(field.qualifiedName());
        return position < 0 ? Stream.empty() : Stream.of(new Mention(caller, arguments.get(position)));
    }

    private Stream<Mention> passedToSetter(Mention use) {
        TypedBody body = graph.body(use.member());
        return use.at() instanceof Expression.Call call
                        && isGenerated(body, call)
                        && graph.module().isSubtype(body.owner(call), className())
                ? in(use.member(), call.arguments())
                : Stream.empty();
    }

    /** The compact constructor of a record has a source, but that does not show the assignments. */
    private boolean isGenerated(TypedBody body, Expression.Call call) {
        return body.targets(call).stream()
                .allMatch(each -> !each.hasSourceBody()
                        || CallGraph.isGenerated(each)
                        || (each.isConstructor() && field.in().isRecord()));
    }

    private String className() {
        return field.in().type().qualifiedName();
    }

    private static Stream<Mention> in(Member member, List<Expression> values) {
        return values.stream().map(each -> new Mention(member, each));
    }
}
