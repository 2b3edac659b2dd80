package dev.fencing.java.libraries;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How values pass through the collections, optionals, streams, futures and executors of the JDK, through Reactor and
 * Mutiny, and through transaction templates. These libraries share their method names, so the table needs no types.
 */
public final class Callbacks {

    /** What a method does with the contents of its receiver and with the result of its callback. */
    public enum Flow {
        /** Returns the contents or the argument, possibly in another container. */
        KEEP,
        /** Returns a value computed from all contents and arguments. */
        AGGREGATE,
        /** Returns a number in which a zero among the contents does not show. */
        SUM,
        /** Returns what the callback returns. */
        MAP,
        /** Passes the contents to the callback and returns them. */
        PEEK,
        /** Passes the contents to the callback and returns neither. */
        CONSUME,
        /** Returns a property of the container that does not depend on the values in it. */
        MEASURE,
        /** Discards the contents and continues with the argument. */
        REPLACE,
        /** Keeps the contents that the callback accepts. */
        FILTER,
        /** Stores the argument in the receiver. */
        STORE,
        UNKNOWN
    }

    private static final Map<String, Flow> FLOWS = new HashMap<>();
    private static final Set<String> VOID_FUNCTIONS = Set.of(
            "Runnable",
            "Consumer",
            "BiConsumer",
            "IntConsumer",
            "LongConsumer",
            "DoubleConsumer",
            "ObjIntConsumer",
            "ObjLongConsumer",
            "ItemWriter");
    private static final Set<String> STOPPING =
            Set.of("exit", "halt", "fail", "cancel", "abort", "stop", "interrupt", "set", "setRollbackOnly");
    private static final Set<String> LOOKUPS =
            Set.of("getBean", "getInstance", "getService", "getMapper", "lookup", "unwrap", "attach", "onDemand");
    private static final Set<String> ASSERTIONS =
            Set.of("state", "isTrue", "checkState", "checkArgument", "verify", "validState", "assertTrue");
    private static final Set<String> FAILURES = Set.of("error", "failure", "failedFuture", "failedStage");
    private static final Set<String> WRAPPERS = Set.of("of", "ofNullable", "just", "completedFuture");
    private static final Set<String> CURSORS = Set.of("next", "hasNext", "hasMoreElements", "poll", "take");
    private static final Set<String> STREAM_SOURCES =
            Set.of("stream", "parallelStream", "range", "rangeClosed", "fromIterable");
    private static final Set<String> SHORT_CIRCUITING =
            Set.of("findFirst", "findAny", "anyMatch", "allMatch", "noneMatch", "takeWhile", "limit");

    static {
        define(Flow.KEEP, """
        get getAsInt getAsLong getAsBoolean getFirst getLast join getNow resultNow orElse orElseGet orElseThrow
        toList toArray collect collectList stream boxed values iterator intValue longValue booleanValue valueOf
        of ofNullable asList just completedFuture requireNonNull requireNonNullElse toIntExact call invokeAll
        exceptionally orTimeout toCompletableFuture toFuture block blockOptional blockFirst blockLast timeout
        subscribeOn publishOn retry retryWhen doOnError doFinally onErrorMap onErrorResume onErrorReturn
        defaultIfEmpty switchIfEmpty single cache as transactional await indefinitely atMost onItem
                parallel sequential sorted distinct checkpoint log doOnSubscribe doOnCancel doOnTerminate contextWrite""");
        define(Flow.SUM, "sum");
        define(Flow.AGGREGATE, "reduce min max toString format formatted name");
        define(Flow.MAP, """
        submit schedule supplyAsync thenApply thenApplyAsync thenCompose thenComposeAsync map mapToInt mapToLong
        mapToObj flatMap flatMapMany flatMapSequential concatMap transformToUni chain compose execute withHandle
        inTransaction transactionResult connectionResult fromCallable fromSupplier defer recordCallable""");
        define(Flow.PEEK, "peek doOnNext doOnSuccess whenComplete whenCompleteAsync onSuccess");
        define(Flow.CONSUME, """
        forEach forEachOrdered forEachRemaining ifPresent ifPresentOrElse useHandle useTransaction
        executeWithoutResult thenAccept thenAcceptAsync runAsync startVirtualThread start unstarted
        scheduleAtFixedRate scheduleWithFixedDelay invokeLater subscribe fromRunnable allOf when""");
        define(Flow.MEASURE, "size count isEmpty isPresent isDone hasElement hasElements notNull");
        define(
                Flow.REPLACE,
                "then thenMany thenEmpty thenReturn thenRun thenRunAsync ignoreElement ignoreElements replaceWith replaceWithVoid mapEmpty");
        define(Flow.FILTER, "filter");
        define(Flow.STORE, "add addAll append put set offer addAndGet getAndAdd compareAndSet");
    }

    private static final NamePattern NEXT_VALUE =
            new NamePattern("(next|poll|take|pop|remove|random|getAnd)([A-Z]\\w*)?|\\w+AndGet");

    private Callbacks() {}

    private static void define(Flow flow, String methods) {
        Stream.of(methods.split("\\s+")).forEach(method -> FLOWS.put(method, flow));
    }

    public static Flow flow(String method) {
        return FLOWS.getOrDefault(method, Flow.UNKNOWN);
    }

    /** Whether the method takes a {@code Runnable}, although its name does not tell. */
    public static boolean takesRunnable(String owner, String method) {
        return method.startsWith("thenRun")
                || (method.equals("run") && owner.equals(JavaUtil.CARRIER))
                || (method.equals("<init>") && owner.endsWith("Thread"))
                || (method.equals("execute") && (owner.endsWith("Executor") || owner.endsWith("ExecutorService")));
    }

    public static boolean returnsNothing(String functionalType) {
        return VOID_FUNCTIONS.contains(LibraryTypes.simple(functionalType));
    }

    public static boolean advancesCursor(String method) {
        return CURSORS.contains(method);
    }

    /** Whether a method in a chain of calls runs its callback for every element. */
    public static boolean iterates(String method, Set<String> chain) {
        return method.startsWith("forEach")
                || (!Collections.disjoint(chain, STREAM_SOURCES) && Collections.disjoint(chain, SHORT_CIRCUITING));
    }

    public static boolean isAsynchronous(String type) {
        return Stream.of("Future", "CompletionStage", "Mono", "Uni").anyMatch(type::endsWith);
    }

    /** Whether a library method ends the thread's work or sets a flag. */
    public static boolean mayStop(String method) {
        return STOPPING.contains(method);
    }

    /** Whether a method returns an instance of the class that is passed to it. */
    public static boolean looksUpByClass(String method) {
        return LOOKUPS.contains(method);
    }

    /** Whether a method throws if its argument is false. */
    public static boolean asserts(String method) {
        return ASSERTIONS.contains(method);
    }

    /** Whether a method creates a failed future or publisher. */
    public static boolean createsFailure(String method) {
        return FAILURES.contains(method);
    }

    /** Whether a method puts its argument in a container. */
    public static boolean wraps(String method) {
        return WRAPPERS.contains(method);
    }

    /** Whether a method is the one by which a general functional interface of Java or Kotlin takes its arguments. */
    public static boolean runsFunction(String type, String method) {
        // Without a class path, a wildcard import leaves a name unqualified.
        return method.matches("apply.*|accept|test|invoke")
                && type.matches(
                        "(java\\.util\\.function\\.|kotlin\\.jvm\\.functions\\.)?\\w*(Function\\d*|Consumer|Predicate|Operator)");
    }

    /**
     * Whether a library's method gives another value each time, as that of a queue, counter or random generator does.
     */
    public static boolean givesNextValue(String method) {
        return NEXT_VALUE.matches(method);
    }

    /** Whether a method returns only some elements of its receiver or, if it is static, of its argument. */
    public static boolean selectsElements(String method) {
        return method.matches(
                "(sub|head|tail)(List|Set|Map)|filter|limit|skip|(take|drop)While|find(First|Any)|get(First|Last)|min|max|copyOfRange|(remove|retain)(If|All)");
    }
}
