package dev.fencing.java.program.types;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.libraries.JavaTime;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Proves that a value is a random UUID which is made anew each time that it is used, as a ticket must be. */
public final class FreshValues {

    /**
     * An expression whose value may be used twice, and the reason, worded to follow that expression. {@code isLost} is
     * set if it was only not followed.
     */
    public record Repeated(Mention value, String why, boolean isLost) {
        Repeated(Mention value, String why) {
            this(value, why, false);
        }
    }

    private interface Judge {
        Optional<Repeated> of(Mention value);
    }

    private static final Set<String> PRINTING = Set.of("toString", "replace", "toLowerCase", "toUpperCase");
    private static final Set<String> PARSING = Set.of("valueOf", "fromString");
    private static final String UNPROVED =
            "is not known to be a new random UUID, and a name is the same for each claim";

    private final ProgramIndex module;
    private final FinalFields fields;
    private final Set<Expression> active = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The parameters that are being followed to their callers. */
    private final Set<Object> entered = Collections.newSetFromMap(new IdentityHashMap<>());

    private final Predicate<Mention> isShared;
    private final boolean servesBatch;

    public FreshValues(ProgramIndex module) {
        this(module, use -> false);
    }

    /** {@code isShared} tells whether another task claims with the value of a use too. */
    public FreshValues(ProgramIndex module, Predicate<Mention> isShared) {
        this(module, isShared, false);
    }

    private FreshValues(ProgramIndex module, Predicate<Mention> isShared, boolean servesBatch) {
        this.servesBatch = servesBatch;
        this.isShared = isShared;
        this.module = module;
        this.fields = new FinalFields(module);
    }

    /** Returns the same proof for the claims of locked rows. One value may serve a batch, which has each row once. */
    public FreshValues forLockedRows() {
        return new FreshValues(module, isShared, true);
    }

    /** Returns the operand of a call that gives the same UUID in another form. */
    public static Optional<Expression> converted(BodyTypes types, Expression.Call call) {
        if (call.arguments().size() == 1
                && (PARSING.contains(call.name()) ? !types.callees().hasSource(call) : isCodec(types, call))) {
            return Optional.of(call.arguments().get(0));
        }
        return PRINTING.contains(call.name()) && !types.callees().hasSource(call) ? call.receiver() : Optional.empty();
    }

    /** {@code Uuids.toBytes(ticket)}, whose class may be missing. */
    private static boolean isCodec(BodyTypes types, Expression.Call call) {
        return (call.receiver().isEmpty() || types.isStatic(call))
                && types.hasType(call.arguments().get(0), type -> type.endsWith("UUID"))
                && types.of(call).map("byte[]"::equals).orElse(true);
    }

    /** Returns why an expression may have the same value twice; nothing if it cannot. */
    public Optional<Repeated> repeated(Mention use) {
        return trace(use, List.of());
    }

    /**
     * Returns why a caller may pass the same value twice for a parameter, or for the final fields of it that are given.
     */
    public Optional<Repeated> ofCallers(Member method, int index, List<KnownField> path) {
        return ofArguments(new Usages(module).calls(method), index, each -> trace(each, path));
    }

    /** Judges the value that some fields lead to. The object that has them must be new for each use, like a ticket. */
    private Optional<Repeated> trace(Mention use, List<KnownField> path) {
        Budget.spend(50);
        if (isShared.test(use)) {
            return Optional.of(new Repeated(use, "is made once for the claims of several tasks"));
        }
        // A cycle of calls adds no value of its own.
        if (!active.add(use.at())) {
            return path.isEmpty() ? Optional.empty() : unproved(use);
        }
        BodyTypes types = BodyTypes.in(module, use.member());
        Optional<Repeated> found = first(types.syntax().sources().ends(use.at()).stream()
                .map(end -> withRecursion(types, use, end, path)
                        .or(() -> new Repetition(types).repeats(use.at(), end, servesBatch)
                                ? Optional.of(new Repeated(use, "is made once for several claims"))
                                : Optional.empty())));
        active.remove(use.at());
        return found;
    }

    /** Recursion is a loop, so a method must not use a parameter and also pass it to its own next call. */
    private Optional<Repeated> withRecursion(BodyTypes types, Mention use, Expression end, List<KnownField> path) {
        Member member = use.member();
        int index = types.syntax().variable(end).map(member::positionOf).orElse(-1);
        // A decorator's calls of its interface only seem recursive. A claim method that tries again returns one claim.
        boolean onlyPassesOn = types.syntax()
                .consumer(use.at())
                .filter(call -> call.name().equals(member.method().name()))
                .isPresent();
        if (index < 0 || module.methods().callee(member).claims()) {
            return ofEnd(types, new Mention(member, end), path);
        }
        Parameter parameter = member.method().parameters().get(index);
        if (entered.contains(parameter)) {
            return Optional.of(new Repeated(use, "is passed on to the next round, and so serves several claims"));
        } else if (onlyPassesOn) {
            return ofEnd(types, new Mention(member, end), path);
        }
        entered.add(parameter);
        Optional<Repeated> found = ofEnd(types, new Mention(member, end), path)
                .or(() -> ofArguments(
                        new Usages(module).recursiveCalls(member).toList(), index, each -> trace(each, path)));
        entered.remove(parameter);
        return found;
    }

    private Optional<Repeated> ofEnd(BodyTypes types, Mention end, List<KnownField> path) {
        Member member = end.member();
        Optional<KnownField> field = fields.readBy(types, end.at());
        Expression object = types.receiver(end.at());
        if (field.isPresent() && !Trees.isItself(object) && types.named(object).isEmpty()) {
            return trace(
                    new Mention(member, object),
                    Stream.concat(field.stream(), path.stream()).toList());
        } else if (end.at() instanceof Expression.New made && !path.isEmpty()) {
            return all(
                    end, fields.values(path.get(0), member, made), each -> trace(each, path.subList(1, path.size())));
        } else if (!joined(types, end.at()).isEmpty()) {
            return joined(types, end.at()).stream()
                            .anyMatch(
                                    part -> repeated(new Mention(member, part)).isEmpty())
                    ? Optional.empty()
                    : unproved(end);
        } else if (end.at() instanceof Expression.Call call) {
            return ofCall(types, member, call, path);
        } else if (types.field(end.at()).isPresent()) {
            return Optional.of(new Repeated(end, "is a field, which keeps its value from one claim to the next"));
        }
        // The callers of a claim method may be in a later module. Any other method may be called by a framework.
        return ofParameter(
                end, path.isEmpty() && module.methods().callee(member).claims(), each -> trace(each, path));
    }

    /** Returns the values that a string certainly contains in full. */
    private static List<Expression> joined(BodyTypes types, Expression value) {
        if (!(value instanceof Expression.Call call)
                || !Names.isTextType(types.callees().receiverType(call))) {
            return value instanceof Expression.Concatenation text ? text.parts() : List.of();
        }
        List<Expression> operands = Stream.concat(
                        types.isStatic(call) ? Stream.empty() : call.receiver().stream(), call.arguments().stream())
                .toList();
        return switch (call.name()) {
            case "concat" -> operands;
            case "join" -> operands.subList(1, operands.size());
            case "format", "formatted" ->
                operands.get(0) instanceof Expression.Text format
                                && format.text().text().matches("([^%]*+%[sd]){" + (operands.size() - 1) + "}[^%]*+")
                        ? operands
                        : List.of();
            default -> List.of();
        };
    }

    private Optional<Repeated> ofParameter(Mention name, boolean mayLackCallers, Judge judge) {
        BodyTypes types = BodyTypes.in(module, name.member());
        BodySyntax syntax = types.syntax();
        Object declaration =
                syntax.variable(name.at()).map(LocalVariable::declaration).orElse(null);
        if (!(declaration instanceof Parameter parameter) || parameter.many() || syntax.isReassigned(name.at())) {
            return unproved(name);
        }
        if (syntax.inputOf(name.at()).orElse(null) instanceof Expression.Lambda lambda) {
            return new Repetition(types)
                    .invocations(lambda)
                    .filter(calls -> calls.size() == 1)
                    .map(calls -> ofArguments(calls, BodySyntax.position(lambda.parameters(), parameter), judge))
                    .orElseGet(() -> unproved(name));
        }
        int index = BodySyntax.position(name.member().method().parameters(), parameter);
        List<Mention> calls = fields.calls(name.member());
        return index < 0 || (calls.isEmpty() && !mayLackCallers) ? unproved(name) : ofArguments(calls, index, judge);
    }

    private Optional<Repeated> ofArguments(List<Mention> calls, int index, Judge judge) {
        return first(calls.stream().map(use -> {
            List<Expression> arguments =
                    BodyTypes.in(module, use.member()).syntax().asCall(use.at()).arguments();
            return use.at() instanceof Expression.Reference || index >= arguments.size()
                    ? unproved(use)
                    : judge.of(new Mention(use.member(), arguments.get(index)));
        }));
    }

    private Optional<Repeated> ofCall(BodyTypes types, Member member, Expression.Call call, List<KnownField> path) {
        Optional<Expression> operand = converted(types, call);
        if (operand.isPresent() && path.isEmpty() && !types.syntax().isReference(call)) {
            return repeated(new Mention(member, operand.get()));
        }
        List<Member> bodies =
                types.callees().of(call).map(Lambdas.of(module)::allBodies).orElse(List.of());
        if (bodies.stream().anyMatch(FreshValues::mayKeepResult)) {
            return unproved(new Mention(member, call));
        } else if (!bodies.isEmpty()) {
            return first(bodies.stream()
                    .flatMap(each -> results(each, each.method()).stream())
                    .map(each -> trace(each, path)));
        } else if (Lambdas.of(module).isInvocation(types, call)) {
            return ofSupplier(new Mention(member, types.receiver(call)), path);
        }
        boolean isTime = Trees.chain(call).stream().anyMatch(each -> JavaTime.readsClock(each.name()));
        return call.name().equals("randomUUID") && path.isEmpty()
                ? Optional.empty()
                : Optional.of(new Repeated(
                        new Mention(member, call),
                        isTime ? "is a time, which two claims can share" : UNPROVED,
                        !isTime));
    }

    /** A supplier may be kept and shared, as long as each closure that it can be makes a new value in each call. */
    private Optional<Repeated> ofSupplier(Mention supplier, List<KnownField> path) {
        Budget.spend(50);
        if (!active.add(supplier.at())) {
            return unproved(supplier);
        }
        BodyTypes types = BodyTypes.in(module, supplier.member());
        Judge next = each -> ofSupplier(each, path);
        Optional<Repeated> found =
                first(types.syntax().sources().ends(supplier.at()).stream().map(end -> {
                    Mention value = new Mention(supplier.member(), end);
                    if (Trees.isFunction(end)) {
                        // What the closure has captured is the same in each call.
                        boolean captures = Trees.expressionsIn(end).stream()
                                .flatMap(each -> types.syntax().variable(each).stream())
                                .anyMatch(each -> !end.span().contains(each.span()));
                        boolean bindsValue = end instanceof Expression.Reference reference
                                && Trees.expressionsIn(reference.target()).stream()
                                        .anyMatch(each -> Trees.nameOf(each).isEmpty());
                        return captures || bindsValue
                                ? unproved(value)
                                : all(value, results(supplier.member(), end), each -> trace(each, path));
                    }
                    return fields.readBy(types, end)
                            .map(field -> all(value, fields.values(field), next))
                            .orElseGet(() -> ofParameter(value, false, next));
                }));
        active.remove(supplier.at());
        return found;
    }

    private List<Mention> results(Member member, Object code) {
        return BodyTypes.in(module, member).syntax().results(code).stream()
                .map(each -> new Mention(member, each))
                .toList();
    }

    private static Optional<Repeated> all(Mention use, List<Mention> values, Judge judge) {
        return values.isEmpty() ? unproved(use) : first(values.stream().map(judge::of));
    }

    private static Optional<Repeated> unproved(Mention value) {
        return Optional.of(new Repeated(value, UNPROVED, !(value.at() instanceof Expression.Text)));
    }

    private static Optional<Repeated> first(Stream<Optional<Repeated>> all) {
        return all.flatMap(Optional::stream).findFirst();
    }

    /** A cache, or the container of a bean, returns the same result again. */
    private static boolean mayKeepResult(Member method) {
        return Stream.concat(method.method().annotations().stream(), method.in().type().annotations().stream())
                .map(each -> Names.simple(each.type()))
                .anyMatch(each -> ThreadTransactions.declaresBean(each) || SpringTransactions.intercepts(each));
    }
}
