package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.java.claims.transactions.interpreter.Prover;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.flow.locks.LockedValues;
import dev.fencing.java.flow.locks.Locks;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.tables.RowLock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Proves that a statement runs while the locks of an earlier one are held, as a claim that locks first needs.
 *
 * <pre>{@code
 * long id = jobs.selectReadyForUpdate();
 * jobs.take(id);   // needs no test of the status, if the row is still locked
 * }</pre>
 *
 * <p>Nobody else can claim a locked row, so the query's condition still holds for the update. A {@link HeldLockProof}
 * must succeed in the method itself, or on every way to it. This class also answers the other questions of
 * {@link Locks}.
 */
public final class LockProofs implements Locks {

    private record Question(Member member, Span first, Span second, boolean onlySession) {}

    private record Argument(Member member, int position, Optional<String> component, boolean needsLock) {}

    private final Prover prover;
    private final TransactionModel model;
    private final Map<Question, Boolean> answers = new HashMap<>();

    /** The methods whose values are being traced. A cycle of calls proves nothing. */
    private final Set<Member> active = new HashSet<>();

    private final Map<Argument, Optional<BoundValue>> arguments = new HashMap<>();

    private final HeldRowProofs rows;
    private final ClaimChecksInJava javaChecks;
    private final Map<Member, Boolean> telling = new HashMap<>();

    LockProofs(Prover prover, HeldRowProofs rows, ClaimChecksInJava javaChecks) {
        this.javaChecks = javaChecks;
        this.rows = rows;
        this.prover = prover;
        this.model = prover.model();
    }

    @Override
    public RowLock onRowOf(Member member, Set<Span> calls) {
        return rows.ofStatement(member, calls);
    }

    @Override
    public boolean commitsWithCheck(Member member, Set<Span> calls) {
        return rows.commitsWithCheck(member, calls);
    }

    @Override
    public boolean reportsMissedCheck(Member method) {
        MissedChecks goal = new MissedChecks(model);
        // While it is being answered, a method is taken to tell nothing.
        if (telling.putIfAbsent(method, false) == null) {
            telling.put(
                    method,
                    !method.isCompiled()
                            && model.has(method, Effect.CHECKS)
                            && (!prover.run(goal, method, model.spring().passage(method)) || goal.tellsCaller()));
        }
        return telling.getOrDefault(method, false);
    }

    @Override
    public boolean areHeld(Member member, Span first, Span second, boolean onlySession) {
        return answers.computeIfAbsent(
                new Question(member, first, second, onlySession), key -> prove(member, first, second, onlySession));
    }

    @Override
    public Optional<BoundValue.Selected> returnedBy(Member caller, Expression.Call call, Optional<String> component) {
        TypedBody body = model.graph().body(caller);
        List<Member> targets = body.syntax().calls().stream()
                .filter(each -> each.span().equals(call.span()))
                .flatMap(each -> model.targets(body, each).stream())
                .toList();
        if (targets.size() != 1
                || !model.has(targets.get(0), Effect.DATABASE)
                || model.spring().advice(targets.get(0)).isInterceptedOutside()) {
            return Optional.empty();
        }
        Member callee = targets.get(0);
        if (callee.hasBody()) {
            return traced(callee, values -> values.result(component));
        }
        String type = body.type(call).content().name();
        Optional<String> label = model.isEntity(type)
                ? component.flatMap(accessor -> keyColumn(type, accessor))
                : Optional.of(
                        component.map(Names::property).map(Names::snakeCase).orElse("1"));
        return label.flatMap(each -> model.sql().declared().resultColumn(callee, each));
    }

    /** A locking query returns an entity as it was first loaded, so only its key is known to be that of the row. */
    private Optional<String> keyColumn(String entity, String accessor) {
        Optional<KnownField> field = model.module().field(entity, Names.property(accessor));
        boolean returnsField = model.module()
                .hierarchyOf(entity)
                .flatMap(Known::methods)
                .filter(each -> each.method().name().equals(accessor) && !CallGraph.isGenerated(each))
                .allMatch(getter -> Trees.onlyResult(getter.method())
                        .flatMap(model.graph().body(getter).types()::ownField)
                        .equals(field));
        return field.map(each -> Attribute.of(model.module(), each))
                .filter(each -> returnsField && each.annotation("Id").isPresent())
                .map(each -> each.column(model.module()));
    }

    @Override
    public Optional<BoundValue> passedTo(Member member, int position) {
        Argument key = new Argument(member, position, Optional.empty(), true);
        if (!arguments.containsKey(key)) {
            arguments.put(key, fromAllCallers(member, (values, call) -> locked(values, call, position)));
        }
        return arguments.getOrDefault(key, Optional.empty());
    }

    @Override
    public Optional<BoundValue.Selected> readByCallers(Member member, int position, Optional<String> component) {
        Argument key = new Argument(member, position, component, false);
        if (!arguments.containsKey(key)) {
            arguments.put(
                    key,
                    fromAllCallers(
                            member,
                            (values, call) ->
                                    values.passedIn(call, position, component).map(BoundValue.named("")::with)));
        }
        return arguments.getOrDefault(key, Optional.empty()).flatMap(BoundValue::selected);
    }

    @Override
    public boolean isPassedRow(Member member) {
        List<Parameter> parameters = member.method().parameters();
        return model.has(member, Effect.CHECKS)
                && IntStream.range(0, parameters.size())
                        .anyMatch(position -> components(member, parameters.get(position))
                                .anyMatch(component -> readByCallers(member, position, component)
                                        .isPresent()));
    }

    /** Returns the parts of a parameter that may hold a column: itself, and the fields of its type or its elements. */
    private Stream<Optional<String>> components(Member member, Parameter parameter) {
        String type = model.graph().body(member).typeOf(parameter).content().name();
        return Stream.concat(
                Stream.of(Optional.empty()),
                model.module().type(type).stream()
                        .flatMap(each -> each.type().fields().stream())
                        .map(field -> Optional.of(field.name())));
    }

    /** Each caller has to be evaluated, so the search ends at the first one that passes no column. */
    private Optional<BoundValue> fromAllCallers(
            Member member, BiFunction<LockedValues, Expression.Call, Optional<BoundValue>> argument) {
        if (member.hasBody() && EntryPoints.of(model.graph()).of(member).isPresent()) {
            return Optional.empty();
        }
        List<BoundValue> all = new ArrayList<>();
        for (Links.Link link : model.links().to(member)) {
            Optional<BoundValue> passed = link.call().arguments().size()
                            == member.method().parameters().size()
                    ? traced(link.caller(), values -> argument.apply(values, link.call()))
                    : Optional.empty();
            if (passed.isEmpty()) {
                return passed;
            }
            all.add(passed.get());
        }
        boolean agree = all.stream()
                        .map(value -> value.selected()
                                .map(column -> List.of(
                                        column.queryText(), column.constants(), column.column(), value.increment())))
                        .distinct()
                        .count()
                == 1;
        return agree ? Optional.of(all.get(0)) : Optional.empty();
    }

    /** The argument of a method reference has the span of its call. */
    private static Optional<BoundValue> locked(LockedValues values, Expression.Call call, int position) {
        return Optional.of(call.arguments().get(position).span())
                .filter(argument -> !argument.equals(call.span()))
                .flatMap(values::argumentAt)
                .map(argument -> values.of(argument, List.of(call)))
                .filter(value -> value.selected().isPresent());
    }

    @Override
    public Optional<BoundValue> boundIn(Member method, String name, int ordinal) {
        return model.sql().declared().operand(method, name, ordinal).flatMap(operand -> {
            String identity =
                    method.method().parameters().get(operand.position()).name();
            return Optional.of(operand.position())
                    .filter(any -> operand.property().isEmpty())
                    .flatMap(position -> passedTo(method, position))
                    .map(value -> value.with(model.sql()
                            .declared()
                            .inNamesOf(method, value.selected().orElseThrow())))
                    .map(value -> LockedValues.asParameter(identity, value))
                    .or(() -> readByCallers(method, operand.position(), operand.property())
                            .map(BoundValue.named(identity
                                    + operand.property().map(each -> "." + each).orElse(""))::passing));
        });
    }

    private <T> Optional<T> traced(Member member, Function<LockedValues, Optional<T>> trace) {
        if (!active.add(member)) {
            return Optional.empty();
        }
        try {
            return model.sql().values(member).flatMap(trace);
        } finally {
            active.remove(member);
        }
    }

    /** If the method does not begin a transaction itself, the nearest callers that may begin one must. */
    private boolean prove(Member member, Span first, Span second, boolean onlySession) {
        Set<Member> chain = new HashSet<>(Set.of(member));
        boolean hasProof = false;
        for (Deque<Member> pending = new ArrayDeque<>(chain); !pending.isEmpty(); ) {
            Member next = pending.pop();
            Predicate<ProxyPassage> holds = proxied -> {
                HeldLockProof proof = new HeldLockProof(model, member, first, second, onlySession, chain);
                return !next.isCompiled() && prover.run(proof, next, proxied) && proof.hasSucceeded();
            };
            List<Links.Link> links = model.links().to(next).stream()
                    .filter(link -> !link.caller().equals(next))
                    .toList();
            boolean mayBegin = model.mayBegin(next);
            if ((mayBegin || next.equals(member)) && holds.test(ProxyPassage.UNKNOWN)) {
                hasProof = true;
                continue;
            }
            boolean isEntry =
                    links.isEmpty() || EntryPoints.of(model.graph()).of(next).isPresent();
            boolean holdsBehindProxy = model.spring().advice(next).transaction().isPresent()
                    && holds.test(isEntry ? model.spring().proxies().ofEntry(next) : ProxyPassage.ALWAYS);
            if (!holdsBehindProxy && (isEntry || (mayBegin && !next.equals(member)))) {
                return false;
            }
            links.stream()
                    .filter(link -> !holdsBehindProxy
                            || model.spring().proxies().ofLink(link).mayBypass())
                    .map(Links.Link::caller)
                    .filter(chain::add)
                    .forEach(pending::add);
            hasProof |= holdsBehindProxy;
        }
        return hasProof;
    }

    @Override
    public boolean comparesEpoch(Member method, int position) {
        return javaChecks.compares(method, position);
    }
}
