package dev.fencing.code.dataflow;

import dev.fencing.code.heuristics.SqlShapes;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Permissions;
import dev.fencing.code.state.Receiver;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Mutable;
import dev.fencing.code.value.Sequences;
import dev.fencing.code.value.Value;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
                && !(body.place().permission() instanceof Permission.FencedWrite)
                && values.stream()
                        .allMatch(value -> value instanceof Value.Plain plain
                                && !plain.isClaim()
                                && plain.literal().isEmpty())
                && body.module()
                        .methods()
                        .declaration(callee)
                        .filter(method -> !method.isPrivate())
                        .isPresent()
                && !Overrides.isOnThis(call);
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
        Optional<ProgramIndex.Known> in = body.module().type(callee.owner());
        Optional<Method> method = body.module()
                .methods()
                .declaration(callee)
                .filter(each -> each.body().isPresent());
        boolean checkedHere = method.isPresent()
                && Permissions.of(body.module()).isCheckedAtCallers(new Member(in.orElseThrow(), method.get()));
        boolean mutates = object.filter(each -> each.entries().hasClaim()).isPresent()
                || (Overrides.isOnThis(call) && body.receiver().fields().isPresent())
                || values.stream()
                        .anyMatch(value -> value instanceof Value.Prepared
                                || (value instanceof Value.Text
                                        && !value.cells().isEmpty()));
        if (!text && !checkedHere && !mutates && (callee.isFencedWrite() || callee.claims() || !matters(values))) {
            return Optional.empty();
        }
        boolean here = in.filter(known -> known.file().path().equals(body.file().path()))
                .isPresent();
        if (in.isEmpty()) {
            return Optional.empty();
        }

        Optional<Value> ofReceiver =
                text ? new Overrides(body, evaluator).ofReceiver(call, callee, values) : Optional.empty();
        if (ofReceiver.isPresent()) {
            return ofReceiver;
        }
        if (method.isEmpty()) {
            List<Member> implementations = !text && (mutates || values.stream().anyMatch(Sequences::isRow))
                    ? body.module().implementations().of(callee)
                    : List.of();
            if (implementations.size() == 1) {
                Callee only = body.module()
                        .methods()
                        .callee(
                                implementations.get(0).in(),
                                implementations.get(0).method());
                return body.module()
                        .methods()
                        .declaration(only)
                        .flatMap(Method::body)
                        .flatMap(any -> evaluate(call, only, values));
            }
            return text ? new Overrides(body, evaluator).read(callee, call.span()) : Optional.empty();
        }
        // A string that is built recursively has no finite description.
        boolean buildsString = text || values.stream().anyMatch(Value.Text.class::isInstance);
        if ((buildsString && body.isWithin(method.get())) || !body.mayInline()) {
            if (checkedHere) {
                body.unfollowed().put(body.seen(call.span()), callee);
            }
            return Optional.of(Value.unknown());
        }
        List<Value> given = packed(call, method.get(), text ? values : passed(call, callee, values));
        if (given.size() != method.get().parameters().size()) {
            return Optional.empty();
        }
        Optional<Span> instead = here ? Optional.empty() : Optional.of(call.span());
        Receiver receiver = Overrides.isOnThis(call) ? body.receiver() : new Receiver(Optional.empty(), object);
        Value result = new Overrides(body, evaluator).join(call, callee, receiver, given, () -> {
            Invocation invocation =
                    new Invocations(body, evaluator, receiver).evaluate(in.get(), method.get(), given, instead);
            body.inlined().put(call, invocation.body());
            return invocation.result();
        });
        evaluated = true;
        if (result instanceof Value.DeclaredText) {
            return Optional.of(result);
        }
        if (result instanceof Value.Text) {
            // SQL that depends on the arguments cannot have been checked in the callee's file.
            boolean passedThrough = values.stream().anyMatch(SqlShapes::isWrite)
                    || !result.cells().isEmpty();
            return here || passedThrough ? Optional.of(result) : kept(callee, result, call.span());
        }
        if (!(result instanceof Value.Row) && values.stream().anyMatch(each -> Mutable.overlap(each, result))) {
            return Optional.of(result);
        }
        return callee.isVoid() ? Optional.empty() : result.returnedFrom(callee.name(), instead);
    }

    /** A string that is returned from another file is checked in that file. */
    private static Optional<Value> kept(Callee callee, Value value, Span call) {
        if (!(value instanceof Value.Text text)) {
            return Optional.of(value);
        }
        String name = callee.owner() + "." + callee.name();
        return Expansion.of(text.text()).stream().anyMatch(Alternative::isUnknown)
                ? Optional.empty()
                : Optional.of(
                        new Value.DeclaredText(new TextExpression.Constant(name, call.start(), text.text(), false)));
    }

    /** Whether the callee may handle an epoch. Lists, maps and beans matter only in code that has a claim. */
    private boolean matters(List<Value> values) {
        if (body.place().permission() instanceof Permission.FencedWrite
                || values.stream().anyMatch(Value::isClaim)) {
            return true;
        }
        return (object.isPresent() || values.stream().anyMatch(Sequences::isRow)) && hasClaim();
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
            Span at = body.seen(call.arguments().get(i).span());
            Value value = values.get(i) instanceof Value.Plain plain ? plain.passedAt(at) : values.get(i);
            given.add(callee.epochs().contains(i) ? Value.claim() : value);
        }
        return given;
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
        return Sequences.isList(value)
                || body.types().of(argument).filter(type -> type.endsWith("[]")).isPresent();
    }
}
