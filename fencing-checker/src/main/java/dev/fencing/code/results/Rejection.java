package dev.fencing.code.results;

import dev.fencing.code.cfg.ControlFlowGraph;
import dev.fencing.code.cfg.Node;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/** One assumed rejection, and what the analysis has observed about it. */
final class Rejection {

    /**
     * The stages of a path. Their states are kept apart, so that the paths of an applied write do not blur the others.
     */
    enum Phase {
        BEFORE,
        /** The write was rejected, and no branch has depended on that yet. */
        UNTESTED,
        /** The code has taken the branch for a rejected write. */
        NOTICED,
        /** The code has reacted in a way that may end the execution. */
        HANDLED
    }

    record Thrown(Span at, String type) {}

    final CallFacts calls;

    /** The call whose write is rejected, or the catch clause that receives the exception. */
    final Span origin;

    final Optional<Statement.Try> attempt;
    final String exception;

    /** The nodes that execute only because the write was rejected. */
    final Set<Node> reaction = new HashSet<>();

    final Set<Thrown> thrown = new LinkedHashSet<>();
    final IdentityHashMap<Statement, ControlFlowGraph> graphs = new IdentityHashMap<>();
    boolean reached;
    boolean used;
    boolean recorded;
    boolean continues;
    boolean retried;

    /** Whether the next iteration of a loop replaces the result before anything has used it. */
    boolean overwritten;

    /** Whether the rejected elements are collected, which is a valid report if the collection is returned. */
    boolean collected;

    Rejection(CallFacts calls, Span origin) {
        this(calls, origin, Optional.empty(), "");
    }

    Rejection(CallFacts calls, Span origin, Optional<Statement.Try> attempt, String exception) {
        this.calls = calls;
        this.origin = origin;
        this.attempt = attempt;
        this.exception = exception;
    }

    /** Returns the code that contains the rejected write. */
    Span write() {
        return attempt.map(each -> each.body().span()).orElse(origin);
    }

    void escape(Fact value) {
        used |= value.isResult();
    }
}
