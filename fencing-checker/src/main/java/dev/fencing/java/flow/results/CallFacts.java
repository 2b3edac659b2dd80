package dev.fencing.java.flow.results;

import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.Optional;
import java.util.Set;

/** What is known about the calls, method references and constructor calls of one body. */
public interface CallFacts {

    RejectionSummary summary(Expression call);

    /** Returns the value of a constant, if it is an integer. */
    Optional<Long> number(Expression constant);

    /** Whether the call writes a fenced table or has an effect outside the database. */
    boolean hasEffect(Expression call);

    /** Whether the call is one of the runtime that runs a callback in a fenced transaction. */
    boolean opensTransaction(Expression call);

    /** Whether a method of the application that the call reaches sends a request. */
    boolean sendsRequest(Expression call);

    /** Whether the call does nothing but find out, or throw if, the execution has lost its claim. */
    boolean checksClaim(Expression call);

    /** Whether the call only logs or records a metric. */
    boolean logs(Expression call);

    /** Whether the callee may end the execution, by throwing or by setting a flag. */
    boolean mayStop(Expression call);

    /** Whether the call is recursive, or repeats a call in {@code earlier}. */
    boolean retries(Expression call, Span earlier);

    /** Returns what a callee with source code does with an argument. */
    Optional<ParameterSummary> parameter(Expression call, int index, RejectionFact argument);

    /** Returns how a library method treats its receiver and its callback. */
    Callbacks.Flow flow(Expression call);

    /** Whether the call passes its argument to a parameter whose functional type returns nothing. */
    boolean discardsCallbackResult(Expression call, int index);

    /** Whether the call runs its callback for each of several elements. */
    boolean iterates(Expression call);

    /** Whether every iteration of the loop or lambda has its own claim, and so is a separate execution. */
    boolean claimsPerIteration(Span loop);

    /** Whether the code runs an execution from start to end. */
    boolean runsExecution(Span code);

    /** Whether {@code part} belongs to an execution that begins and ends within {@code code}. */
    boolean isInOwnExecution(Span part, Span code);

    /** Analyses a callee with source code, assuming that the callback passed at {@code index} throws. */
    Optional<IgnoredResultAnalysis> withFailingCallback(Expression call, int index, Set<String> thrown);

    /** Whether the body returns a function that has no result, such as a {@code Runnable}. */
    boolean returnsVoidFunction();

    /** Whether the sources call this body, so that the use of its result is checked there. */
    boolean hasCallers();
}
