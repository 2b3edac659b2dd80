package dev.fencing.java.claims.transactions.state;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where the interpreter is.
 *
 * @param context identifies the chain of calls that has led here
 * @param checked the checked exceptions that may be thrown here, because they are declared or caught
 */
public record Frame(Call call, int context, Scope scope, List<String> checked, Exits exits) {

    /**
     * One call of a method, which its closures share.
     *
     * @param root the expression of the first method that has led here, unless this is that method
     * @param sites what any statement here stands for, because a caller has passed its SQL
     * @param callers the calls that have led here, which may have passed SQL
     */
    public record Call(
            TypedBody body, int id, TrackedValue self, Optional<Span> root, Set<Site> sites, List<Position> callers) {}

    /**
     * What depends on the callers.
     *
     * @param thread the connection that Spring gives to templates and mappers
     * @param context the connection on which JPA writes its entities
     * @param aspect the connection of the nearest {@code @Transactional} method
     * @param element the claim that the innermost loop over claims has reached
     * @param doubt why the code has no transaction although it seems to
     */
    public record Scope(
            ConnectionId thread,
            ConnectionId context,
            ConnectionId aspect,
            Optional<ClaimId> element,
            Optional<Gap> doubt) {

        public static final Scope START = new Scope(
                ConnectionId.THREAD, ConnectionId.THREAD, ConnectionId.NONE, Optional.empty(), Optional.empty());

        public Scope on(ConnectionId connection, ConnectionId entities) {
            return new Scope(connection, entities, aspect, element, doubt);
        }

        public Scope inAspect() {
            return new Scope(thread, context, thread, element, doubt);
        }

        public Scope at(Optional<ClaimId> claim) {
            return new Scope(thread, context, aspect, claim.or(() -> element), doubt);
        }

        public Scope doubting(Gap fault) {
            return new Scope(thread, context, aspect, element, Optional.of(fault));
        }
    }

    public TypedBody body() {
        return call.body();
    }

    public Member member() {
        return call.body().member();
    }

    public BodySyntax syntax() {
        return call.body().syntax();
    }

    /** Returns the expression of the first method through which some code is reached. */
    public Span root(Expression code) {
        return call.root().orElse(code.span());
    }

    public Frame with(Scope other) {
        return new Frame(call, context, other, checked, exits);
    }

    /** Returns a frame whose jumps and exceptions are collected apart. */
    public Frame nested() {
        return catching(List.of());
    }

    public Frame catching(List<String> types) {
        return new Frame(
                call,
                context,
                scope,
                Stream.concat(checked.stream(), types.stream()).distinct().toList(),
                new Exits());
    }

    public State.Slot slot(LocalVariable variable) {
        return new State.Slot(call.id(), variable.span(), variable.name());
    }

    public State.Slot slot(Span operand) {
        return new State.Slot(call.id(), operand, "");
    }

    /** Returns the slot of a variable, or of a field of the running object. */
    public Optional<State.Slot> variable(Expression name) {
        return syntax().variable(name)
                .map(this::slot)
                .or(() -> body().types()
                        .ownField(name)
                        .map(field ->
                                new State.Slot(State.Slot.SHARED, field.field().span(), field.qualifiedName())));
    }

    /** Returns the name of the method for a message. */
    public String name() {
        return member().sourceName();
    }
}
