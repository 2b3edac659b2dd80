package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Permissions;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.values.Lattice;
import dev.fencing.java.values.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An evaluated method body, and the values of its return statements. */
public record EvaluatedBody(MethodState body, List<Value> results) {

    /** Evaluates a method independently of its callers. */
    public static EvaluatedBody of(ProgramIndex module, Known in, Method method) {
        EnclosingMember place = EnclosingMember.unchecked(
                in, Optional.of(method), module.methods().callee(in, method).epochs());
        return of(module, place, parameters(module, place));
    }

    /** Evaluates a method without following wrappers through helpers. */
    public static EvaluatedBody withoutWrapperHelpers(ProgramIndex module, EnclosingMember place) {
        MethodState body = new MethodState(module, place);
        body.evaluation().stopFollowingWrappers();
        return of(body, new FieldValues(module), parameters(module, place));
    }

    static EvaluatedBody of(ProgramIndex module, EnclosingMember place, List<Value> arguments) {
        return of(new MethodState(module, place), new FieldValues(module), arguments);
    }

    static EvaluatedBody of(MethodState body, FieldValues fields, List<Value> arguments) {
        return new EvaluatedBody(
                body,
                new ExpressionEvaluator(body, fields)
                        .code()
                        .method(body.place().method().orElseThrow(), arguments));
    }

    /** Returns the values of a method's parameters for an unknown caller. */
    public static List<Value> parameters(ProgramIndex module, EnclosingMember place) {
        Method method = place.method().orElseThrow();
        List<Value> values = new ArrayList<>();
        for (Parameter parameter : method.parameters()) {
            Provenance source = new Provenance.Other(parameter.name());
            if (Names.isToken(module.qualified(parameter.type(), place.in()))
                    || place.epochs().contains(values.size())) {
                source = new Provenance.Claim();
            } else if (new EpochObjects(module).isRow(parameter, place.in())) {
                // Its callers are checked for what they pass, so it must have some.
                source =
                        new Usages(module).calls(new Member(place.in(), method)).isEmpty()
                                ? new Provenance.Unknown()
                                : new Provenance.Claim();
            } else if (place.helper()
                    || (Permissions.of(module).mayBeEpoch(parameter, place.in())
                            && Permissions.of(module).isCheckedAtCallers(new Member(place.in(), method)))) {
                source = new Provenance.Unknown();
            }
            values.add(new Value.Plain(source, Optional.empty(), Optional.of(values.size())));
        }
        return values;
    }

    Value result() {
        return Lattice.joinAll(
                results, body.seen(body.place().method().orElseThrow().span()));
    }

    /** Returns the assignments in the initializer blocks of a type. */
    static List<MethodState.Assigned> inInitializers(ProgramIndex module, Known in) {
        ExpressionEvaluator evaluator = new FieldValues(module).evaluator(in);
        in.type().initializers().forEach(evaluator.code()::initializer);
        return evaluator.body().assigned();
    }
}
