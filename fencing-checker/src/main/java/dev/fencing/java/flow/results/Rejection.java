package dev.fencing.java.flow.results;

import dev.fencing.java.syntax.cfg.ControlFlowGraph;
import dev.fencing.java.syntax.cfg.Node;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One assumed rejection, and what the analysis has observed about it. */
final class Rejection {

    /**
     * The stages of a path. Their states are kept apart, so that the paths of an applied write do not blur the others.
     */
    enum Phase {
        BEFORE,
        /** The write was rejected, and no branch has depended on that yet. */
        UNTESTED,
        /** Still untested, and a loop has executed the write again. */
        REPEATED,
        /** The result was handed on, or the path has a reason not to test it. */
        EXCUSED,
        /** The code has taken the branch for a rejected write. */
        NOTICED,
        /** The code has reacted in a way that may end the execution. */
        HANDLED;

        boolean isUntested() {
            return this == UNTESTED || this == REPEATED;
        }
    }

    record Thrown(Span at, String type) {}

    final Statement body;
    final CallFacts calls;

    /** The call whose write is rejected, or the catch clause that receives the exception. */
    final Span origin;

    final Optional<Statement.Try> attempt;
    final String exception;

    /** The nodes that execute only because the write was rejected. */
    final Set<Node> reaction = new HashSet<>();

    final Set<Thrown> thrown = new LinkedHashSet<>();
    final IdentityHashMap<Statement, ControlFlowGraph> graphs = new IdentityHashMap<>();

    /** The nodes at which a rejected write continues after a test. */
    final Set<Node> targets = new HashSet<>();

    /** The conditions that precede the write, each as the names in it. */
    final Set<List<String>> guards = new HashSet<>();

    /** Whether code mentions the result of any write. */
    Predicate<Span> related = code -> false;

    DeletedRows deletedRows = DeletedRows.NONE;

    /** What the code does with the result instead of testing it. */
    final Set<Mistake> mistakes = EnumSet.of(Mistake.UNUSED);

    /** The first write or request that follows the rejection. */
    String next = "";

    /** The other calls that run whether or not the write was applied, after the code has noticed that it was not. */
    final List<Expression> following = new ArrayList<>();

    /** Whether only some of the write's rows are rejected, so that its count is too small but need not be 0. */
    boolean partial;

    /** Whether a loop repeats the write until it is applied, and nothing in the loop can find the claim lost. */
    boolean awaited;

    boolean reached;
    boolean usedOnSomePath;
    boolean lostOnSomePath;
    boolean recorded;
    boolean continues;
    boolean retried;

    /** Whether the rejected elements are collected, which is a valid report if the collection is returned. */
    boolean collected;

    Rejection(Statement body, CallFacts calls, Span origin, Optional<Statement.Try> attempt, String exception) {
        this.body = body;
        this.calls = calls;
        this.origin = origin;
        this.attempt = attempt;
        this.exception = exception;
    }

    /** Returns the code that contains the rejected write. */
    Span write() {
        return attempt.map(each -> each.body().span()).orElse(origin);
    }

    Mistake mistake() {
        return Collections.min(Stream.concat(
                        mistakes.stream(),
                        Stream.of(Mistake.SOME_PATHS)
                                .filter(any -> usedOnSomePath && !mistakes.contains(Mistake.OVERWRITTEN)))
                .toList());
    }

    boolean isIgnored() {
        return lostOnSomePath || !usedOnSomePath;
    }
}
