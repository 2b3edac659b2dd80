package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.Evaluation;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Permissions;
import dev.fencing.java.flow.state.Receiver;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.heuristics.SqlValues;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Lattice;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Evaluates a callee in the context of its arguments. Recursion over scalar arguments is iterated to a fixed point. */
public record InvocationEvaluator(MethodState caller, ExpressionEvaluator evaluator, Receiver receiver) {

    InvocationEvaluator(MethodState caller, ExpressionEvaluator evaluator) {
        this(caller, evaluator, new Receiver(Optional.empty()));
    }

    /** Whether a built statement that a method returns is checked as each caller completes it, and not before. */
    public static boolean leavesStatementToCallers(ProgramIndex module, Member helper) {
        Permissions permissions = Permissions.of(module);
        // A helper that may take its table as an argument is modelled at the call, instead of being evaluated.
        return permissions.isCheckedAtCallers(helper)
                && permissions.isOnlyCalled(helper)
                && !LibraryTypes.isStatementBuilder(module.resultOf(helper));
    }

    /** Evaluates a method. If it is in another file, what it does is reported at {@code call}. */
    EvaluatedBody evaluate(Member target, List<Value> arguments, Optional<Span> call) {
        return caller.evaluation().inline(() -> solve(target, arguments, call));
    }

    private EvaluatedBody solve(Member target, List<Value> arguments, Optional<Span> call) {
        Method method = target.method();
        EnclosingMember place = caller.place();
        Permissions.Rights own = Permissions.of(caller.module()).rights(target);
        EnclosingMember callee = new EnclosingMember(
                target.in(),
                Optional.of(method),
                own.isSome() ? own.permission() : place.permission(),
                place.claims() || own.claims(),
                place.epochs(),
                place.given(),
                true,
                List.of());
        Optional<Value> data = caller.evaluation().proves() || own.isSome()
                ? Optional.empty()
                : DataAppenders.of(caller.module()).apply(target, arguments, caller.seen(call.orElse(method.span())));
        if (data.isPresent()) {
            return new EvaluatedBody(caller.inside(callee, call, receiver), List.of(data.get()));
        }
        boolean scalar =
                arguments.stream().allMatch(Value.Plain.class::isInstance) && !Names.isTextType(method.result());
        Evaluation.Call context = new Evaluation.Call(
                target.className(),
                method.span(),
                arguments.stream()
                        .<Class<?>>map(each -> each.origin("").getClass())
                        .toList(),
                // A literal flag selects the branches that are evaluated.
                arguments.stream().map(Value::truth).toList());
        Map<Evaluation.Call, Optional<Value>> active = caller.evaluation().activeCalls();
        if (scalar && active.containsKey(context)) {
            Value assumed = active.get(context).orElse(Value.nothing());
            active.put(context, Optional.of(assumed));
            return new EvaluatedBody(caller.inside(callee, call, receiver), List.of(assumed));
        }
        if (scalar) {
            active.put(context, Optional.empty());
        }
        while (true) {
            MethodState body = caller.inside(callee, call, receiver);
            Value result = EvaluatedBody.of(body, evaluator.fields(), arguments).result();
            Optional<Value> assumed = scalar ? Objects.requireNonNull(active.remove(context)) : Optional.empty();
            Optional<Value> next = assumed.map(each -> new Value.Plain(Lattice.join(
                    each.origin(""), result instanceof Value.Plain plain ? plain.origin() : new Provenance.Unknown())));
            if (next.equals(assumed)) {
                if (leavesStatementToCallers(caller.module(), target)) {
                    body.uses().removeIf(SqlUse::isUnfinished);
                }
                boolean isHere = target.in().file().path().equals(caller.file().path());
                adopt(body, method.isPrivate() && isHere, arguments);
                return new EvaluatedBody(body, List.of(result));
            }
            active.put(context, next);
        }
    }

    /** Takes over what depends on the arguments: the bindings of the callee's SQL, and the epochs that it passes on. */
    private void adopt(MethodState callee, boolean isPrivate, List<Value> arguments) {
        for (SqlUse use : callee.uses()) {
            if (!use.isRun() && !use.needsBindings()) {
                continue;
            }
            if (use.is(SqlUse.Trait.BUILT)
                    && arguments.stream()
                            .anyMatch(each -> each instanceof Value.Building || each instanceof Value.Wrapped)) {
                // The callee's own check cannot see this statement. One that it returns is checked when the caller uses
                // it.
                if (!use.is(SqlUse.Trait.RETURNED)) {
                    caller.adopt(use, callee);
                }
                continue;
            }
            List<Value> parts = arguments.stream()
                    .filter(each -> Value.DeclaredText.textOf(each)
                            .filter(text -> SqlValues.isPart(text, use.text()))
                            .isPresent())
                    .toList();
            if (isPrivate || !parts.isEmpty()) {
                if (parts.stream().allMatch(each -> each.cells().isEmpty())) {
                    use.mark(SqlUse.Trait.CHECKED_ELSEWHERE);
                }
                caller.adopt(use, callee);
            }
        }
        // The result of a claim method is believed, so it answers for the objects that its helpers make.
        if (isPrivate
                || (caller.place().claims()
                        && !callee.place().method().orElseThrow().name().equals(BodySyntax.CONSTRUCTOR))) {
            caller.passed().addAll(callee.passed());
        }
        if (isPrivate) {
            caller.handed().addAll(callee.handed());
            caller.unfollowed().putAll(callee.unfollowed());
        }
    }
}
