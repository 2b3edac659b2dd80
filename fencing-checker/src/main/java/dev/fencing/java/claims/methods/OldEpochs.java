package dev.fencing.java.claims.methods;

import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.CallbackUse;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Reports a claim method whose result takes its epoch from an {@linkplain OldRows old row}. No check passes with that
 * epoch, so the job would run again after each lease.
 *
 * <pre>{@code
 * Job job = jobs.findFree();
 * if (jobs.claim(job.getId()) == 0) return null;   // raises the epoch only in the database
 * return job;                                      // still has the old epoch
 * }</pre>
 *
 * <p>This mistake stops a healthy worker. The check needs evidence of it, and so reports nothing if it loses the value,
 * or if the code may refresh the object.
 */
final class OldEpochs {

    /** A method reference and its input have the same position. */
    private record Visit(List<Span> path, Class<?> form) {}

    private final OldRows rows;
    private final Set<Visit> visited = new HashSet<>();
    private final Map<Span, OldRows.Cause> found = new TreeMap<>(Comparator.comparingInt(Span::start));

    private OldEpochs(OldRows rows) {
        this.rows = rows;
    }

    static void check(MethodState body, ClaimSteps steps, MethodSummaries summaries) {
        Member method = body.types().member();
        ClaimSteps.Claim claim = steps.of(body).claims().get(0);
        OldRows.Run run = new OldRows.Run(body, null, null);
        OldEpochs search = new OldEpochs(new OldRows(run, steps, summaries));
        // A caller that has made the ticket need not take it from the result.
        if (search.rows.mayBeRenewed()
                || (claim.keys().table().hasTicket() && claim.tickets().isEmpty())) {
            return;
        }
        body.syntax().results(method.method()).forEach(each -> search.trace(run, each, false));
        String value = claim.keys().table().hasTicket() ? "ticket" : "epoch";
        search.found.entrySet().stream()
                .limit(1)
                .forEach(each -> body.report(
                        Rule.EpochNotFromClaim,
                        each.getKey(),
                        (each.getValue() == OldRows.Cause.CACHED
                                        ? "JPA answers this query with the entity that it loaded before the claim"
                                        : "This row was read before the claim")
                                + ", so " + method.method().name() + " returns the old " + value
                                + ". No claim check passes with it, and the job never completes.",
                        "Read the row again by its key after the claim, in the same transaction, and return that."
                                + OldRows.clearing(body.module())));
    }

    /**
     * Goes from a value to those that give it its epoch. {@code isEpoch} is set once an epoch is known to be taken from
     * it.
     */
    private void trace(OldRows.Run run, Expression value, boolean isEpoch) {
        Budget.spend(50);
        TypedBody body = run.body().typed();
        BodySyntax syntax = body.syntax();
        if (!visited.add(new Visit(run.pathTo(value), value.getClass()))) {
            return;
        }
        boolean counts = isEpoch || OldRows.isRow(run.body(), body.type(value));
        Optional<OldRows.Cause> cause = rows.at(run, value);
        if (cause.isPresent()) {
            // ClaimedEpochs judges the numbers that a query returns.
            if (counts && !Containers.isValue(body.type(value).content().name())) {
                found.put(run.pathTo(value).get(0), cause.get());
            }
        } else if (syntax.variable(value).isPresent()) {
            ofVariable(run, body, value, counts);
        } else if (!syntax.sources().operands(value).isEmpty()) {
            syntax.sources().operands(value).forEach(each -> trace(run, each, counts));
        } else if (value instanceof Expression.Select
                || (value instanceof Expression.Call getter
                        && getter.arguments().isEmpty()
                        && body.returnedField(getter).isPresent())) {
            (value instanceof Expression.Call getter ? body.returnedField(getter) : body.field(value))
                    .filter(field -> OldRows.isEpoch(run.body().module(), field))
                    .ifPresent(any -> trace(run, body.receiver(value), true));
        } else if (Trees.isCall(value)) {
            ofCall(run, body, syntax.asCall(value), counts);
        } else if (value instanceof Expression.Lambda) {
            syntax.results(value).forEach(each -> trace(run, each, counts));
        } else if (run.caller() != null
                && run.call() != null
                && (Trees.isThis(value)
                        || body.field(value)
                                .filter(field -> OldRows.isEpoch(run.body().module(), field))
                                .isPresent())) {
            OldRows.Run caller = run.caller();
            // The input of a method reference is its receiver.
            (caller.body().syntax().isReference(run.call())
                            ? run.call().arguments().stream()
                            : run.call().receiver().stream())
                    .forEach(each -> trace(caller, each, true));
        } else {
            body.containerOfInput(value).ifPresent(each -> trace(run, each, counts));
        }
    }

    private void ofVariable(OldRows.Run run, TypedBody body, Expression name, boolean isEpoch) {
        BodySyntax syntax = body.syntax();
        LocalVariable variable = syntax.variable(name).orElseThrow();
        int position = body.member().positionOf(variable);
        // "job = reload(job)" replaces the old row.
        Optional<Expression> last = syntax.sources().lastAssigned(name);
        if (last.isEmpty() && position >= 0 && run.caller() != null && run.call() != null) {
            OldRows.Run caller = run.caller();
            run.call().arguments().stream().skip(position).limit(1).forEach(each -> trace(caller, each, isEpoch));
        } else if (last.isEmpty() && position >= 0 && OldRows.isRow(run.body(), body.type(name))) {
            found.put(name.span(), OldRows.Cause.READ_BEFORE);
        }
        Optional<Expression> collection =
                syntax.container(variable.declaration()).orElse(null) instanceof Statement.Loop loop
                        ? loop.over()
                        : body.containerOfInput(name);
        // The value of a loop's variable is an element, whose collection may be in a variable too.
        last.map(each -> each instanceof Expression.Element element ? element.array() : each)
                .or(() -> collection)
                .ifPresent(each -> trace(run, each, isEpoch));
        syntax.usesOf(name)
                .flatMap(use ->
                        syntax.parent(use).filter(any -> syntax.consumer(use).isEmpty()).stream())
                .filter(store -> body.type(name).isContainer() && Containers.stores(Trees.methodOf(store)))
                .flatMap(store -> syntax.asCall(store).arguments().stream().reduce((key, element) -> element).stream())
                .forEach(each -> trace(run, each, isEpoch));
    }

    private void ofCall(OldRows.Run run, TypedBody body, Expression.Call call, boolean isEpoch) {
        List<Expression> arguments = call.arguments();
        Set<Integer> marked = body.types()
                .callees()
                .of(call)
                .or(() -> ClaimSteps.callee(run.body(), call))
                .map(Callee::epochs)
                .orElse(Set.of());
        if (call.name().equals(BodySyntax.CONSTRUCTOR)) {
            IntStream.range(0, arguments.size())
                    .filter(i -> marked.contains(i) || (marked.isEmpty() && arguments.size() == 1))
                    .forEach(i -> trace(run, arguments.get(i), isEpoch));
        } else if (!body.targets(call).isEmpty()) {
            rows.callees(run, call)
                    .forEach(callee -> callee.body()
                            .syntax()
                            .results(callee.body().types().member().method())
                            .forEach(each -> trace(callee, each, isEpoch)));
        } else if (Callbacks.flow(call.name()) == Callbacks.Flow.MAP || CallbackUse.runsOnce(call.name())) {
            arguments.stream().filter(Trees::isFunction).forEach(each -> trace(run, each, isEpoch));
        } else if (Callbacks.flow(call.name()) == Callbacks.Flow.KEEP
                || Callbacks.flow(call.name()) == Callbacks.Flow.FILTER
                || QueryResults.unwraps(call.name())) {
            (body.types().isStatic(call) ? arguments.stream() : call.receiver().stream())
                    .forEach(each -> trace(run, each, isEpoch));
        }
    }
}
