package dev.fencing.java.flow.results;

import dev.fencing.java.flow.models.async.AsyncOperators;
import dev.fencing.java.flow.results.Rejection.Phase;
import dev.fencing.java.flow.results.RejectionFact.Dependence;
import dev.fencing.java.libraries.CallbackUse;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Callbacks.Flow;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.types.Exceptions;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Propagates facts through calls, using method summaries and the models of containers and callbacks. */
final class CallTransfer {

    private final PathState path;
    private final Rejection rejection;
    private final CallFacts calls;
    private final FactEvaluator evaluator;

    CallTransfer(PathState path, FactEvaluator evaluator) {
        this.path = path;
        this.rejection = path.rejection;
        this.calls = rejection.calls;
        this.evaluator = evaluator;
    }

    RejectionFact evaluate(Expression expression) {
        if (expression instanceof Expression.Reference reference) {
            return reference(reference, RejectionFact.UNRELATED);
        }
        if (expression instanceof Expression.New created) {
            created.body().ifPresent(evaluator::localClass);
            RejectionFact contents = RejectionFact.UNRELATED;
            for (int i = 0; i < created.arguments().size(); i++) {
                contents = contents.combine(
                        argument(created, i, created.arguments().get(i), RejectionFact.UNRELATED));
            }
            path.use(contents);
            return invoke(created, contents.with(""));
        }
        List<Expression.Call> chain = Trees.chain(expression);
        RejectionFact value = chain.isEmpty()
                ? RejectionFact.UNRELATED
                : chain.get(0).receiver().map(evaluator::evaluate).orElse(RejectionFact.UNRELATED);
        for (Expression.Call call : chain) {
            value = invoke(call, call(call, value));
        }
        return value;
    }

    /** Accounts for the callee's own writes and effects. */
    private RejectionFact invoke(Expression call, RejectionFact result) {
        if (path.rejects && path.phase == Phase.BEFORE && call.span().equals(rejection.origin)) {
            Optional<RejectionFact> returned = calls.summary(call).result();
            rejection.reached = true;
            if (returned.filter(RejectionFact.EXECUTED::equals).isPresent()) {
                path.advance(Phase.UNTESTED);
                return path.mistaken(Mistake.FLAG);
            }
            path.advance(returned.isPresent() ? Phase.UNTESTED : Phase.NOTICED);
            return rejection.partial ? RejectionFact.SUM : returned.orElse(RejectionFact.UNRELATED);
        }
        if (path.phase.isUntested() && (calls.hasEffect(call) || calls.sendsRequest(call))) {
            path.set(RejectionFlow.EFFECT, RejectionFact.UNRELATED);
            path.advance(call.span().equals(rejection.origin) ? Phase.REPEATED : Phase.UNTESTED);
        }
        if (path.phase != Phase.NOTICED || path.ended || calls.logs(call) || surroundsWrite(call)) {
            return result;
        }
        if (call.span().equals(rejection.origin) || (path.reacting && calls.retries(call, rejection.write()))) {
            rejection.continues = true;
            rejection.retried = true;
        } else if (calls.checksClaim(call) && rejection.attempt.isPresent()) {
            // The execution remembers that it was superseded.
            path.advance(Phase.HANDLED);
        } else if (path.reacting && (calls.hasEffect(call) || calls.mayStop(call))) {
            // A fallback such as "insert if no row was updated" is a deliberate reaction.
            path.advance(Phase.HANDLED);
        } else if (calls.hasEffect(call) || (!path.reacting && calls.sendsRequest(call))) {
            rejection.continues = true;
            rejection.next = rejection.next.isEmpty() ? Trees.methodOf(call) : rejection.next;
        } else if (calls.checksClaim(call)) {
            path.set(RejectionFlow.CHECKED, RejectionFact.UNRELATED);
        } else if (!path.reacting
                && !path.cleansUp
                && !path.variables.containsKey(RejectionFlow.CHECKED)
                && !path.mentionsOutcome(call)) {
            rejection.following.add(call);
        }
        return result;
    }

    /**
     * In {@code runInTransaction(execution, this::store)}, the transaction began before the write, and is no further
     * work.
     */
    private boolean surroundsWrite(Expression call) {
        return call instanceof Expression.Call outer
                && outer.arguments().stream()
                        .anyMatch(each -> each instanceof Expression.Reference
                                && each.span().equals(rejection.origin))
                && calls.opensTransaction(call);
    }

    private RejectionFact call(Expression.Call call, RejectionFact receiver) {
        if (EmptyResults.creates(call)) {
            return RejectionFact.UNRELATED.with(RejectionFact.NO_ROWS.constant());
        }
        if (!receiver.equals(RejectionFact.NO_ROWS)) {
            return apply(call, receiver.opaque());
        }
        EmptyResults rows = new EmptyResults(path);
        return rows.thrownBy(call)
                .map(type -> fail(call, type))
                .or(() -> rows.valueOf(call))
                .orElseGet(() -> apply(call, RejectionFact.OPAQUE));
    }

    private RejectionFact apply(Expression.Call call, RejectionFact receiver) {
        Flow flow = receiver.equals(RejectionFact.COMPLETION) ? Flow.UNKNOWN : calls.flow(call);
        boolean matches = receiver.isCount() && call.name().matches("(any|all|none)Match");
        boolean passesElements = matches || (receiver.isResult() && flow != Flow.KEEP && flow != Flow.UNKNOWN);
        RejectionFact element = passesElements ? receiver : RejectionFact.UNRELATED;
        boolean untouched = path.phase == Phase.BEFORE;
        RejectionFact arguments = RejectionFact.UNRELATED;
        RejectionFact summarized = RejectionFact.UNRELATED;
        RejectionFact last = RejectionFact.UNRELATED;
        for (int i = 0; i < call.arguments().size(); i++) {
            last = argument(call, i, call.arguments().get(i), element);
            Optional<ParameterSummary> summary = last.isResult() ? calls.parameter(call, i, last) : Optional.empty();
            if (summary.isPresent()) {
                summarized = summarized.combine(apply(call, summary.get()));
            } else {
                arguments = arguments.combine(last.opaque());
            }
        }
        if (arguments.isResult() && KotlinLibrary.testsForException(call.name())) {
            return RejectionFact.UNRELATED;
        }
        // A callee with a body has taken the result through its summary, so only a library's assertion gets it here.
        if (Callbacks.asserts(call.name()) && arguments.truth().isPresent()) {
            return arguments.equals(RejectionFact.FALSE) ? fail(call, Exceptions.UNNAMED) : RejectionFact.UNRELATED;
        }
        if (matches && last.truth().isPresent()) {
            // One element decides allMatch only by failing, and the other two only by matching.
            return last.equals(RejectionFact.FALSE) == call.name().equals("allMatch")
                    ? last.with(call.name().equals("anyMatch"))
                    : RejectionFact.ANY_APPLIED;
        }
        if (Callbacks.createsFailure(call.name()) && !calls.logs(call)) {
            return RejectionFact.FAILURE;
        }
        boolean fails = arguments.equals(RejectionFact.COMPLETION)
                || (last.equals(RejectionFact.FAILURE) && receiver.equals(RejectionFact.OPAQUE));
        if (receiver.equals(RejectionFact.COMPLETION) || (receiver.isResult() && fails)) {
            path.use(receiver);
            rejection.retried |= AsyncOperators.retriesAnyFailure(call);
            rejection.continues |= rejection.retried;
            return RejectionFact.COMPLETION;
        }
        if (calls.logs(call) && flow != Flow.MAP) {
            return arguments.isResult() ? path.mistaken(Mistake.LOGGED) : RejectionFact.UNRELATED;
        }
        if (call.name().equals("equals") && call.arguments().size() == 1) {
            return ComparisonFolding.compare(receiver, "==", last);
        }
        if (receiver.equals(RejectionFact.REJECTED_OUTCOME) && call.name().equals("isApplied")) {
            return RejectionFact.FALSE;
        }
        if (receiver.isResult() && call.name().equals("orThrow")) {
            return fail(call, Exceptions.FENCED_OUT);
        }
        String target = call.receiver()
                .map(each -> call.name().equals("append") ? Trees.root(each) : each)
                .map(PathState::nameOf)
                .orElse("");
        if (path.reacting
                && !target.isEmpty()
                && !calls.hasEffect(call)
                && path.get(target).dependence() == Dependence.NONE
                && flow == Flow.STORE) {
            rejection.collected = true;
            rejection.recorded |= rejection.attempt.isEmpty() || !call.name().matches("add.*|append");
            path.set(target, new RejectionFact(Dependence.CONTROL, ""));
        }
        if (receiver.dependence() == Dependence.CONTROL && !arguments.isResult()) {
            return receiver.with("");
        }
        return switch (flow) {
            case KEEP -> receiver.combine(arguments);
            case SUM -> receiver.combine(arguments).summed();
            case AGGREGATE -> receiver.combine(arguments).with("");
            case MAP -> receiver.equals(RejectionFact.OPAQUE) ? receiver : arguments;
            case PEEK -> receiver;
            case CONSUME -> RejectionFact.UNRELATED;
            case MEASURE -> receiver.isCount() ? path.mistaken(Mistake.LENGTH) : receiver.with("");
            case REPLACE -> arguments;
            case FILTER -> filter(call, receiver, arguments, untouched);
            case STORE -> store(target, arguments);
            case UNKNOWN -> {
                path.use(receiver);
                path.use(arguments);
                yield summarized.combine(receiver.combine(arguments).with(""));
            }
        };
    }

    private RejectionFact filter(
            Expression.Call call, RejectionFact receiver, RejectionFact predicate, boolean writesInPredicate) {
        if (!predicate.isResult()) {
            return receiver;
        }
        path.use(predicate);
        rejection.collected = true;
        // The stream tests the result and then writes the next element regardless.
        rejection.continues |= writesInPredicate
                && calls.iterates(call)
                && !calls.claimsPerIteration(call.arguments().get(0).span());
        return RejectionFact.OPAQUE;
    }

    private RejectionFact store(String container, RejectionFact value) {
        if (!path.variables.containsKey(container)) {
            path.use(value);
        } else if (value.isResult()) {
            path.set(container, path.get(container).combine(value));
        }
        return value.with("");
    }

    private RejectionFact fail(Expression call, String exception) {
        return apply(call, new ParameterSummary(true, false, RejectionSummary.throwing(Set.of(exception))));
    }

    private RejectionFact apply(Expression call, ParameterSummary summary) {
        path.use(summary.uses() ? RejectionFact.OPAQUE : RejectionFact.UNRELATED);
        path.ended |= !summary.returns();
        summary.effect().thrown().forEach(type -> rejection.thrown.add(new Rejection.Thrown(call.span(), type)));
        if (summary.effect().hides()) {
            path.advance(Phase.NOTICED);
        } else if (summary.uses() && summary.effect().result().isEmpty()) {
            path.advance(Phase.HANDLED);
        }
        return summary.effect().result().orElse(RejectionFact.UNRELATED);
    }

    private RejectionFact argument(Expression call, int index, Expression argument, RejectionFact element) {
        RejectionFact result;
        if (argument instanceof Expression.Lambda lambda) {
            result = evaluator.lambda(lambda, element, calls.iterates(call));
            if (evaluator.hidRejection()
                    && call instanceof Expression.Call named
                    && CallbackUse.runsAsBlock(named.name())
                    && !calls.runsExecution(call.span())
                    && !calls.claimsPerIteration(lambda.span())) {
                path.advance(Phase.NOTICED);
            }
        } else if (argument instanceof Expression.Reference reference) {
            result = reference(reference, element);
        } else {
            // A function that is not written out here may test the element.
            if (Set.of(Flow.MAP, Flow.PEEK, Flow.CONSUME, Flow.FILTER).contains(calls.flow(call)) && index == 0) {
                path.use(element);
            }
            return evaluator.evaluate(argument);
        }
        return calls.discardsCallbackResult(call, index) ? RejectionFact.UNRELATED : result;
    }

    private RejectionFact reference(Expression.Reference reference, RejectionFact element) {
        path.use(evaluator.evaluate(reference.target()));
        RejectionFact result = RejectionFact.UNRELATED;
        if (element.isResult() && !calls.logs(reference)) {
            result = Set.of(Flow.KEEP, Flow.SUM).contains(calls.flow(reference))
                    ? element
                    : apply(reference, calls.parameter(reference, 0, element).orElse(ParameterSummary.UNKNOWN));
        }
        result = invoke(reference, result);
        return reference.givesNothing().orElse(false) ? RejectionFact.UNRELATED : result;
    }
}
