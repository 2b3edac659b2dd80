package dev.fencing.java.syntax.cfg;

import java.util.Map;
import java.util.Optional;

/** A forward dataflow analysis over immutable states of type {@code S}. */
public interface DataflowAnalysis<S> {

    /** Returns the state on each kind of outgoing edge. An edge without a state is not taken. */
    Map<Edge.Kind, S> transfer(Node node, S before);

    /** Returns the result of a transfer that does not distinguish the outcomes of a branch. */
    static <S> Map<Edge.Kind, S> onEveryEdge(S normal, S exceptional) {
        return Map.of(
                Edge.Kind.NORMAL,
                normal,
                Edge.Kind.TRUE,
                normal,
                Edge.Kind.FALSE,
                normal,
                Edge.Kind.EXCEPTION,
                exceptional);
    }

    /** Returns a state that covers both. Must be commutative, associative and idempotent. */
    S join(S one, S other);

    /**
     * Returns the state for another pass through a loop, or nothing at the fixed point. The default suits lattices of
     * finite height.
     */
    default Optional<S> widen(Node head, S previous, S afterIteration) {
        return Optional.of(join(previous, afterIteration)).filter(next -> !next.equals(previous));
    }

    /** Called before the first pass through a loop, each time that it is entered. */
    default void enterLoop(Node head) {}

    /** Whether a loop that is entered again starts afresh, rather than from the fixed point it reached before. */
    default boolean restartsLoops() {
        return false;
    }
}
