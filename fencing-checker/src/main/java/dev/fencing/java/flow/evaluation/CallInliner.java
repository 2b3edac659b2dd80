package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.models.jdk.ValueListModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Permissions;
import dev.fencing.java.flow.state.Receiver;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.heuristics.SqlValues;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.CalleeResolver;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Mutable;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Wrapper;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which callees are evaluated with the arguments of a call site. */
final class CallInliner {

    private static final Set<String> TEXTS = Set.of("java.lang.String", "java.lang.StringBuilder");

    private final MethodState body;
    private final ExpressionEvaluator evaluator;
    private final Optional<Value.Bean> object;
    private boolean evaluated;

    /** Prepares one call on a receiver. */
    CallInliner(MethodState body, ExpressionEvaluator evaluator, Optional<Value> receiver) {
        this.body = body;
        this.evaluator = evaluator;
        this.object = receiver.filter(Value.Bean.class::isInstance).map(Value.Bean.class::cast);
    }

    /** Whether the effects of the callee on its receiver and arguments are accounted for. */
    boolean hasEvaluated() {
        return evaluated;
    }

    /** Returns the callee's result for these arguments, if it can be determined. */
    Optional<Value> read(Expression.Call call, Callee callee, List<Value> values) {
        if (TEXTS.contains(callee.result()) && !body.mayInlineString()) {
            return Optional.empty();
        }
        // Most methods that return a string are getters of run-time data. One evaluation shows that for all callers.
        boolean summarized = TEXTS.contains(callee.result())
                && !body.evaluation().seeksNames()
                && !body.place().isFencedWrite()
                && values.stream()
                        .allMatch(value -> value instanceof Value.Plain plain
                                && !plain.isClaim()
                                && plain.literal().isEmpty())
                && body.methods()
                        .declaration(callee)
                        .filter(method -> !method.isPrivate())
                        .isPresent()
                && !VirtualCalls.isOnThis(call);
        if (!summarized) {
            return evaluate(call, callee, values);
        }
        Set<Callee> opaque = body.module()
                .shared(OpaqueStrings.class, "", () -> new OpaqueStrings(new HashSet<>()))
                .methods();
        if (!opaque.add(callee)) {
            return Optional.empty();
        }
        Optional<Value> result = evaluate(call, callee, values).filter(value -> !(value instanceof Value.Plain));
        if (result.isPresent() || !body.mayInline() || body.isInlined()) {
            opaque.remove(callee);
        }
        return result;
    }

    /** The methods whose result is unknown for unknown arguments. */
    private record OpaqueStrings(Set<Callee> methods) {}

    private Optional<Value> evaluate(Expression.Call call, Callee callee, List<Value> values) {
        if (callee.givesEpoch() || EpochFields.of(body.module()).returnsEpoch(callee)) {
            return Optional.of(Value.claim());
        }
        boolean text = TEXTS.contains(callee.result());
        Member target = CalleeResolver.withBody(body.module(), callee).orElse(null);
        boolean checkedHere = target != null && Permissions.of(body.module()).isCheckedAtCallers(target);
        boolean mutates = object.filter(each -> each.entries().hasClaim()).isPresent()
                || (VirtualCalls.isOnThis(call) && body.receiver().fields().isPresent())
                || values.stream().anyMatch(this::hasMutableEpoch)
                || values.stream()
                        .anyMatch(value -> value instanceof Value.Prepared
                                || (value instanceof Value.Text
                                        && !value.cells().isEmpty()));
        boolean isIrrelevant = !text
                && !checkedHere
                && !mutates
                && (callee.isFencedWrite()
                        || callee.claims()
                        || !(matters(values)
                                || copiesClaim(call, callee, values)
                                || (body.place().claims() && evaluator.objects().carries(callee.result()))));
        if (isIrrelevant) {
            if (target == null || !WrapperHelpers.isFollowed(body, target)) {
                return Optional.empty();
            }
            wrappers(values.stream()).forEach(Wrapper::passHelper);
        }
        if (body.module().type(callee.owner()).isEmpty()) {
            return Optional.empty();
        }

        Optional<Value> ofReceiver =
                text ? new VirtualCalls(body, evaluator).ofReceiver(call, callee, values) : Optional.empty();
        if (ofReceiver.isPresent()) {
            return ofReceiver;
        }
        if (target == null && text && body.evaluation().seeksNames()) {
            return ofImplementations(call, callee, values);
        }
        if (target == null) {
            return text
                    ? new VirtualCalls(body, evaluator).read(callee, call.span())
                    : implemented(
                            call, callee, values, mutates || values.stream().anyMatch(Sequences::isRow));
        }
        // A string that is built recursively has no finite description.
        boolean buildsString = text || values.stream().anyMatch(Value.Text.class::isInstance);
        if ((buildsString && body.isWithin(target.method())) || !body.mayInline()) {
            return unfollowed(call, callee, checkedHere);
        }
        List<Value> given = packed(call, target.method(), text ? values : passed(call, callee, values));
        if (given.size() != target.method().parameters().size()) {
            return Optional.empty();
        }
        boolean here = target.in().file().path().equals(body.file().path());
        // Generated code has no position at which to report, and the accessor of a bean is not where the mistake is.
        boolean reportsThere = here
                && (text
                        || ((object.isEmpty() || VirtualCalls.isOnThis(call))
                                && body.file().written(target.method().span()).endsWith("}")));
        Optional<Span> instead = reportsThere ? Optional.empty() : Optional.of(call.span());
        Receiver receiver = VirtualCalls.isOnThis(call) ? body.receiver() : new Receiver(Optional.empty(), object);
        Optional<Value> joined = new VirtualCalls(body, evaluator).join(call, callee, receiver, given, () -> {
            EvaluatedBody invocation =
                    new InvocationEvaluator(body, evaluator, receiver).evaluate(target, given, instead);
            body.inlined().put(call, invocation.body());
            return invocation.result();
        });
        if (joined.isEmpty()) {
            return unfollowed(call, callee, checkedHere);
        }
        Value result = joined.get();
        evaluated = true;
        instead.ifPresent(at -> wrappers(Stream.concat(values.stream(), Stream.of(result)))
                .filter(any -> WrapperHelpers.isFollowed(body, target))
                .forEach(each -> each.moveTo(callee.name(), at)));
        if (result instanceof Value.DeclaredText) {
            return Optional.of(result);
        }
        if ((result instanceof Value.Building || result instanceof Value.Wrapped)
                && InvocationEvaluator.leavesStatementToCallers(body.module(), target)) {
            if (result instanceof Value.Building begun) {
                begun.statements().forEach(each -> each.returnTo(call.span()));
            }
            return Optional.of(result);
        }
        if (result instanceof Value.Wrapped wrapped && WrapperHelpers.isFollowed(body, target)) {
            wrapped.wrapper().passHelper();
            return Optional.of(result);
        }
        if (result instanceof Value.Text string) {
            // SQL that depends on the arguments cannot have been checked in the callee's file.
            boolean passedThrough = !result.cells().isEmpty() || values.stream().anyMatch(SqlValues::isWrite);
            return here || passedThrough || body.evaluation().seeksNames()
                    ? Optional.of(result)
                    : kept(callee, string, call.span());
        }
        if (!(result instanceof Value.Row) && values.stream().anyMatch(each -> Mutable.overlap(each, result))) {
            return Optional.of(result);
        }
        return callee.isVoid() ? Optional.empty() : result.returnedFrom(callee.name(), instead);
    }

    private static Stream<Wrapper> wrappers(Stream<Value> values) {
        return values.filter(Value.Wrapped.class::isInstance)
                .map(each -> ((Value.Wrapped) each).wrapper())
                .distinct();
    }

    /** A callee may replace the epoch in such an object, as with one that it has read again. */
    private boolean hasMutableEpoch(Value value) {
        return !EpochTypes.of(body.module()).tables().isEmpty()
                && value.isBeanWithClaim()
                && value.cells().stream().anyMatch(cell -> !evaluator.objects().carries(cell.type()));
    }

    /** Returns the result of a callee that a limit keeps from being evaluated. */
    private Optional<Value> unfollowed(Expression.Call call, Callee callee, boolean checkedHere) {
        if (checkedHere) {
            body.unfollowed().put(body.seen(call.span()), callee);
        }
        return Optional.of(Value.unknown());
    }

    /**
     * Evaluates the implementations of an abstract method that may change its arguments or copy the epoch into its
     * result.
     */
    private Optional<Value> implemented(Expression.Call call, Callee callee, List<Value> values, boolean mutates) {
        boolean maps = !callee.isFencedWrite() && !callee.claims() && copiesClaim(call, callee, values);

        List<Callee> targets = mutates || maps ? implementations(callee) : List.of();
        if (targets.isEmpty()
                || (targets.size() > 1 && !maps)
                || targets.stream()
                        .anyMatch(each -> body.methods().withBody(each).isEmpty())) {
            return maps && object.isEmpty()
                    ? Optional.of(new TrackedBeans(body, evaluator).create(call, callee.result(), true))
                    : Optional.empty();
        }
        if (targets.size() == 1) {
            return evaluate(call, targets.get(0), values);
        }
        Value result = anyOf(call, targets, values);
        // A limit may have stopped one of them.
        evaluated = false;
        return Optional.of(result);
    }

    /** Returns the strings that the implementations of an abstract method make of these arguments. */
    private Optional<Value> ofImplementations(Expression.Call call, Callee callee, List<Value> values) {
        List<Callee> targets = implementations(callee);
        return targets.isEmpty() ? Optional.empty() : Optional.of(anyOf(call, targets, values));
    }

    private Value anyOf(Expression.Call call, List<Callee> targets, List<Value> values) {
        return body.memory()
                .anyOf(targets, each -> evaluate(call, each, values).orElseGet(Value::unknown), call.span());
    }

    private List<Callee> implementations(Callee callee) {
        return body.module().implementations().of(callee).stream()
                .map(each -> body.methods().callee(each))
                .toList();
    }

    /** A string that is returned from another file is checked in that file. */
    private static Optional<Value> kept(Callee callee, Value.Text text, Span call) {
        // The callee only hands back a parameter of the caller.
        if (text.text() instanceof TextExpression.Hole hole && hole.parameter().isPresent()) {
            return Optional.of(new Value.Text(new TextExpression.Hole(call.start(), hole.parameter())));
        }
        String name = callee.owner() + "." + callee.name();
        return Expansion.strings(text.text()).anyMatch(Alternative::isUnknown)
                ? Optional.empty()
                : Optional.of(
                        new Value.DeclaredText(new TextExpression.Constant(name, call.start(), text.text(), false)));
    }

    /** Whether the callee may handle an epoch. Lists, maps and beans matter only in code that has a claim. */
    private boolean matters(List<Value> values) {
        if (body.place().isFencedWrite() || values.stream().anyMatch(Value::isClaim)) {
            return true;
        }
        return (object.isPresent() || values.stream().anyMatch(Sequences::isRow)) && hasClaim();
    }

    /** Whether the callee receives the claim and returns a bean or bind values. */
    private boolean copiesClaim(Expression.Call call, Callee callee, List<Value> values) {
        TrackedBeans beans = new TrackedBeans(body, evaluator);
        return (LibraryTypes.PARAMETER_SOURCES.contains(callee.result()) || beans.hasMutableLong(callee.result()))
                && beans.receivesClaim(call.arguments(), values);
    }

    private boolean hasClaim() {
        EpochFields epochs = EpochFields.of(body.module());
        return body.place().claims()
                || !body.place().epochs().isEmpty()
                || epochs.holdsClaim(body.place().className())
                || body.place().method().stream()
                        .flatMap(method -> method.parameters().stream())
                        .anyMatch(each -> epochs.holdsClaim(body.qualified(each.type())));
    }

    /** The arguments, each of which remembers where it was passed. */
    private List<Value> passed(Expression.Call call, Callee callee, List<Value> values) {
        List<Value> given = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            Expression argument = call.arguments().get(i);
            Value value = new PassedClosures(body, evaluator).asValue(argument, values.get(i));
            if (value instanceof Value.Plain plain) {
                value = plain.passedAs(describe(argument));
            }
            given.add(callee.epochs().contains(i) ? Value.claim() : value);
        }
        return given;
    }

    private Value.Argument describe(Expression argument) {
        StaticType type = body.types().type(argument);
        boolean many = ValueListModel.isList(type.name()) || type.name().equals("java.util.Set");
        Optional<String> holder = Optional.of(many ? type.element() : type)
                .filter(each -> !each.guessed())
                .map(StaticType::name)
                .filter(EpochFields.of(body.module())::leadsToClaim);
        return new Value.Argument(body.seen(argument.span()), holder, many && holder.isPresent());
    }

    /** The arguments as the method's parameters: those of a parameter that takes many are one array. */
    private List<Value> packed(Expression.Call call, Method method, List<Value> given) {
        List<Parameter> parameters = method.parameters();
        int last = parameters.size() - 1;
        if (last < 0 || !parameters.get(last).many()) {
            return given;
        }
        boolean array =
                given.size() == parameters.size() && isArray(call.arguments().get(last), given.get(last));
        if (array) {
            return given;
        }
        List<Value> packed = new ArrayList<>(given.subList(0, last));
        packed.add(new Value.Row(given.subList(last, given.size())));
        return packed;
    }

    private boolean isArray(Expression argument, Value value) {
        return Sequences.isList(value) || body.types().hasType(argument, type -> type.endsWith("[]"));
    }
}
