package dev.fencing.java.program.types;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.ExternalEffects;
import dev.fencing.java.libraries.JavaTime;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.stream.Stream;

/** Recognises a number that is computed from the clock or a random source, and otherwise only from constants. */
public record Clocks(ProgramIndex module) {

    public boolean give(Member member, Expression number) {
        List<Mention> ends = Worklist.closure(List.of(new Mention(member, number)), this::inputs).stream()
                .filter(each -> inputs(each).findAny().isEmpty() && !isConstant(each))
                // The arguments of a helper stand for its parameters.
                .filter(each -> each.member().equals(member) || !isParameter(each))
                .toList();
        return !ends.isEmpty() && ends.stream().allMatch(this::isReading);
    }

    private boolean isReading(Mention value) {
        BodyTypes types = BodyTypes.in(module, value.member());
        if (value.at() instanceof Expression.New made) {
            return made.arguments().isEmpty() && JavaTime.startsAtPresent(made.type());
        }
        return value.at() instanceof Expression.Call call
                && module.type(types.callees().receiverType(call)).isEmpty()
                && (JavaTime.readsClock(call.name())
                        || ExternalEffects.isNondeterministic(call.name())
                        || JavaTime.returnsPresent(types.callees().receiverType(call), call.name()));
    }

    private boolean isParameter(Mention value) {
        return BodyTypes.in(module, value.member())
                .syntax()
                .variable(value.at())
                .filter(each -> value.member().positionOf(each) >= 0)
                .isPresent();
    }

    private boolean isConstant(Mention value) {
        BodyTypes types = BodyTypes.in(module, value.member());
        return value.at() instanceof Expression.Value
                || value.at() instanceof Expression.Text
                || types.named(value.at()).isPresent()
                || (value.at() instanceof Expression.Select select
                        && types.named(select.target()).isPresent()
                        && types.field(select).isEmpty());
    }

    private Stream<Mention> inputs(Mention value) {
        if (isReading(value)) {
            return Stream.empty();
        }
        BodyTypes types = BodyTypes.in(module, value.member());
        Stream<Mention> results = value.at() instanceof Expression.Call call
                ? types.callees().of(call).stream()
                        .flatMap(callee -> module.methods().namedBodies(callee).stream())
                        .flatMap(helper -> BodyTypes.in(module, helper).syntax().results(helper.method()).stream()
                                .map(each -> new Mention(helper, each)))
                : types.field(value.at()).filter(known -> known.field().isFinal()).stream()
                        .flatMap(known ->
                                known.field().initializer().map(each -> new Mention(Member.of(known), each)).stream());
        return Stream.concat(results, operands(types, value.at()).map(each -> new Mention(value.member(), each)));
    }

    private Stream<Expression> operands(BodyTypes types, Expression code) {
        if (code instanceof Expression.Operation operation) {
            return operation.operands().stream();
        } else if (code instanceof Expression.Concatenation sum) {
            return sum.parts().stream();
        } else if (code instanceof Expression.Reference) {
            return types.syntax().results(code).stream();
        } else if (!(code instanceof Expression.New || code instanceof Expression.Call)) {
            return types.syntax().sources().of(code).stream();
        }
        // The JDK only converts a time. Any other library may ask an arbiter.
        Expression.Call call = types.syntax().asCall(code);
        Expression receiver = types.receiver(call);
        // Without a class path, a constant such as TimeUnit.SECONDS has no type.
        String owner = types.named(types.receiver(receiver))
                .filter(any -> receiver instanceof Expression.Select)
                .orElse(types.callees().receiverType(call));
        if (types.callees().hasBody(call)) {
            return call.arguments().stream();
        } else if (Trees.isThis(receiver)) {
            return Stream.empty();
        } else if (owner.startsWith("java.") || owner.matches("Math|Long")) {
            return Stream.concat(Stream.of(receiver), call.arguments().stream());
        }
        return types.named(receiver).isPresent() ? Stream.empty() : Stream.of(receiver);
    }
}
