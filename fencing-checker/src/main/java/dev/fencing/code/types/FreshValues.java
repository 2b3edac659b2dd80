package dev.fencing.code.types;

import dev.fencing.budget.Budget;
import dev.fencing.code.library.Callbacks;
import dev.fencing.code.library.JavaTime;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.scope.LocalVariable;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Proves that a value is a random UUID which is made anew each time that it is used, as a ticket must be. */
public final class FreshValues {

    /** An expression whose value may be used twice, and the reason, worded to follow that expression. */
    public record Repeated(Mention value, String why) {}

    private static final Set<String> PRINTING = Set.of("toString", "replace", "toLowerCase", "toUpperCase");
    private static final Set<String> PARSING = Set.of("valueOf", "fromString");
    private static final String UNPROVED =
            "is not known to be a new random UUID, and a name is the same for each claim";

    private final ProgramIndex module;
    private final Set<Expression> active = Collections.newSetFromMap(new IdentityHashMap<>());

    public FreshValues(ProgramIndex module) {
        this.module = module;
    }

    /** Returns the operand of a call that gives the same UUID in another form. */
    public static Optional<Expression> converted(BodyTypes types, Expression.Call call) {
        if (call.arguments().size() == 1
                && (PARSING.contains(call.name()) ? !types.callees().hasSource(call) : isCodec(types, call))) {
            return Optional.of(call.arguments().get(0));
        }
        return call.receiver()
                .filter(any ->
                        PRINTING.contains(call.name()) && !types.callees().hasSource(call));
    }

    /** {@code Uuids.toBytes(ticket)}, whose class may be missing. */
    private static boolean isCodec(BodyTypes types, Expression.Call call) {
        return (call.receiver().isEmpty() || types.isStatic(call))
                && types.of(call.arguments().get(0))
                        .filter(type -> type.endsWith("UUID"))
                        .isPresent()
                && types.of(call).map("byte[]"::equals).orElse(true);
    }

    /** Returns why an expression may have the same value twice; nothing if it cannot. */
    public Optional<Repeated> repeated(Mention use) {
        Budget.spend(50);
        // A cycle of calls adds no value of its own.
        if (!active.add(use.at())) {
            return Optional.empty();
        }
        BodyTypes types = BodyTypes.in(module, use.member());
        Optional<Repeated> found =
                first(types.syntax().sources().ends(use.at()).stream().map(end -> {
                    Mention made = new Mention(use.member(), end);
                    return ofEnd(types, made)
                            .or(() -> Optional.of(new Repeated(use, "is made once for several claims"))
                                    .filter(any -> isUsedRepeatedly(types.syntax(), use.at(), end)));
                }));
        active.remove(use.at());
        return found;
    }

    /** Returns why a caller may pass the same value twice for a parameter. */
    public Optional<Repeated> ofCallers(Member method, int index) {
        return first(new Usages(module)
                .calls(method).stream()
                        .map(use -> use.at() instanceof Expression.Call call
                                        && index < call.arguments().size()
                                ? repeated(new Mention(
                                        use.member(), call.arguments().get(index)))
                                : Optional.of(new Repeated(use, UNPROVED))));
    }

    private Optional<Repeated> ofEnd(BodyTypes types, Mention end) {
        Member member = end.member();
        Optional<Repeated> unproved = Optional.of(new Repeated(end, UNPROVED));
        if (end.at() instanceof Expression.Concatenation text) {
            return text.parts().stream()
                            .anyMatch(
                                    part -> repeated(new Mention(member, part)).isEmpty())
                    ? Optional.empty()
                    : unproved;
        } else if (end.at() instanceof Expression.Call call) {
            return ofCall(types, member, call);
        } else if (types.field(end.at()).isPresent()) {
            return Optional.of(new Repeated(end, "is a field, which keeps its value from one claim to the next"));
        }
        int index = types.syntax()
                .variable(end.at())
                .filter(any -> !types.syntax().isReassigned(end.at()))
                .map(variable -> BodySyntax.position(member.method().parameters(), variable.declaration()))
                .orElse(-1);
        // The callers of a claim method may be in a later module. Any other method may be called by a framework.
        boolean hasCallers = index >= 0
                && (module.methods().callee(member.in(), member.method()).claims()
                        || !new Usages(module).calls(member).isEmpty());
        return hasCallers ? ofCallers(member, index) : unproved;
    }

    private Optional<Repeated> ofCall(BodyTypes types, Member member, Expression.Call call) {
        Optional<Expression> operand = converted(types, call);
        if (operand.isPresent()) {
            return repeated(new Mention(member, operand.get()));
        }
        List<Member> bodies = types.callees().of(call).stream()
                .flatMap(callee -> module.methods().bodies(callee).stream())
                .toList();
        if (!bodies.isEmpty()) {
            return first(bodies.stream()
                    .flatMap(each -> BodyTypes.in(module, each).syntax().results(each.method()).stream()
                            .map(result -> repeated(new Mention(each, result)))));
        }
        boolean isTime = Trees.chain(call).stream().anyMatch(each -> JavaTime.readsClock(each.name()));
        return call.name().equals("randomUUID")
                ? Optional.empty()
                : Optional.of(new Repeated(
                        new Mention(member, call), isTime ? "is a time, which two claims can share" : UNPROVED));
    }

    /** Whether a loop, or a callback that may run many times, is around a use and not around its value. */
    private static boolean isUsedRepeatedly(BodySyntax syntax, Expression use, Expression value) {
        Span made = syntax.variable(value).map(LocalVariable::span).orElse(value.span());
        Stream<Span> closures = Stream.iterate(
                        syntax.enclosingClosure(use),
                        Optional::isPresent,
                        each -> syntax.enclosingClosure(each.orElseThrow()))
                .map(Optional::orElseThrow)
                .filter(closure -> syntax.consumer(closure)
                        .filter(call -> Callbacks.runsOnce(call.name()))
                        .isEmpty())
                .map(Expression::span);
        // The initializer of a "for" loop runs once, so its body counts by itself too.
        Stream<Span> loops = syntax.nodes(Statement.Loop.class)
                .flatMap(loop -> Stream.of(loop.span(), loop.body().span()));
        return Stream.concat(loops, closures).anyMatch(around -> around.contains(use.span()) && !around.contains(made));
    }

    private static Optional<Repeated> first(Stream<Optional<Repeated>> all) {
        return all.flatMap(Optional::stream).findFirst();
    }
}
