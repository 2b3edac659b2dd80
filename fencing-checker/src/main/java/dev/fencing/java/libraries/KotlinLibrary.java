package dev.fencing.java.libraries;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the functions of Kotlin's standard library and of its coroutines mean in Java. Types have binary names. */
public final class KotlinLibrary {

    public static final String SCOPE = "kotlinx.coroutines.CoroutineScope";

    /** The class on which decompiled code starts the coroutines that stay on its thread. It does not exist. */
    public static final String IN_PLACE = "kotlinx.coroutines.InPlace";

    public static final String CARRY = "dev.fencing.runtime.CurrentJob.carry";

    /** Stands for an argument that is left to the default of a library's function. */
    public static final String DEFAULT = "defaultValue";

    /** The call with which the decompiler begins a method that it does not understand. Its argument is the reason. */
    public static final String UNREAD = "unreadCode$";

    /** In decompiled code, this precedes the hash that Kotlin appends to a function with a value class. */
    public static final String MANGLED = "$_";

    private static final Pattern BUILDER = Pattern.compile(
            "runBlockingK?|withContext|launch|async|coroutineScope|supervisorScope|withTimeout(?:OrNull)?(?:-.*)?");
    private static final Pattern NEUTRAL_CONTEXT =
            Pattern.compile("kotlinx?\\.coroutines\\.(?:EmptyCoroutineContext|CoroutineName|slf4j\\.MDCContext)");
    private static final Pattern GENERIC = Pattern.compile(
            "(?:java\\.lang\\.)?(?:Object|Iterable)|kotlin\\.(?:Pair|sequences\\..*)|java\\.util\\.(?:stream\\.\\w+|\\w*(?:List|Set|Map|Collection|Iterator|Optional|Entry|Future)|Map.Entry)"
                    + "|org\\.springframework\\.data\\.domain\\.(?:Page|Slice)");
    private static final Pattern SUPERTYPE = Pattern.compile(
            "java\\.lang\\.(?:Throwable|Exception|AutoCloseable|Comparable)|java\\.io\\.Closeable|.*Repository|.*Operations"
                    + "|javax\\.sql\\.DataSource|org\\.jooq\\.(?:Select\\w*|Table|TableLike|Field|OrderField|Condition)");
    private static final Pattern BOXING = Pattern.compile(
            "java\\.lang\\.(?:Number|Long|Integer|Short|Byte|Double|Float|Boolean|Character)\\.(?:\\w+Value|valueOf)|kotlin\\.coroutines\\.jvm\\.internal\\.Boxing\\..*");
    private static final Pattern CAST =
            Pattern.compile("kotlin\\.jvm\\.internal\\.TypeIntrinsics\\.(?:as|castTo|beforeCheckcast)\\w++");
    private static final Pattern WITHOUT_EFFECT = Pattern.compile(
            "kotlin\\.jvm\\.internal\\.(?:Intrinsics\\.(?:check\\w+|needClassReification|reifiedOperationMarker)|InlineMarker\\..*)"
                    + "|kotlin\\.coroutines\\.(?:jvm\\.internal\\.SpillingKt\\..*|intrinsics\\.IntrinsicsKt\\.getCOROUTINE_SUSPENDED)");
    private static final Pattern COMPUTING = Pattern.compile(
            "kotlin\\.(?:collections\\.(?:Collections|Maps|Sets|Arrays)Kt|ranges\\.\\w+|Pair|Triple|Result|jvm\\.internal\\.(?:Intrinsics|Ref.\\w+))\\.[^.]+"
                    + "|kotlin\\.text\\.StringsKt\\.(?!append|decode|encode)\\w+|kotlin\\.ResultKt\\.createFailure"
                    + "|java\\.io\\.PrintStream\\.print(?:ln)?");
    private static final Pattern CALLBACK = Pattern.compile(
            "(?:java\\.util\\.function|kotlin\\.jvm\\.functions|kotlin\\.sequences)\\..*|java\\..*\\.(?:Comparator|Runnable|Callable)"
                    + "|org\\.(?:springframework|jooq|jdbi|apache\\.ibatis|hibernate)\\..*(?:Mapper|Callback|Extractor|Handler|Setter|Creator|Consumer|Work)");
    private static final Pattern IN_PLACE_TYPES =
            Pattern.compile("kotlin\\.(?:collections|text|io|comparisons)\\.\\w+Kt|kotlinx\\.coroutines\\.InPlace"
                    + "|kotliquery\\.\\w+|(?:mu|io\\.github\\.oshai\\.kotlinlogging)\\.\\w+");

    /**
     * A function, its number of arguments with the receiver, and Java code in which {@code $*} lists all of them. A
     * proof takes what it knows about the Java code for true of the function, so {@code KotlinLibraryTest} runs each.
     */
    private static final Map<String, String> IN_JAVA = """
            kotlin.jvm.internal.Intrinsics areEqual 2 java.util.Objects.equals($0, $1)
            kotlin.jvm.internal.Intrinsics stringPlus 2 ($0 + $1)
            kotlin.jvm.internal.Reflection getOrCreateKotlinClass 1 $0
            kotlin.jvm.JvmClassMappingKt getJavaClass 1 $0
            kotlin.reflect.KClass getQualifiedName 1 $0.getName()
            kotlin.TuplesKt to 2 new kotlin.Pair($0, $1)
            kotlin.text.StringsKt trimIndent 1 $0
            kotlin.text.StringsKt trim 1 $0.trim()
            kotlin.text.StringsKt replace 4 $0.replace($1, $2)
            kotlin.io.CloseableKt closeFinally 2 $0.close()
            kotlin.jdk7.AutoCloseableKt closeFinally 2 $0.close()
            java.util.Arrays copyOf 2 $0
            kotlin.collections.CollectionsKt emptyList 0 java.util.List.of()
            kotlin.collections.CollectionsKt listOf 1 java.util.List.of($*)
            kotlin.collections.CollectionsKt mutableListOf 1 new java.util.ArrayList<>(java.util.List.of($*))
            kotlin.collections.SetsKt setOf 1 java.util.Set.of($*)
            kotlin.collections.MapsKt emptyMap 0 java.util.Map.of()
            kotlin.collections.MapsKt mapOf 1 java.util.Map.of($*)
            kotlin.collections.MapsKt mutableMapOf 1 new java.util.HashMap<>(java.util.Map.of($*))
            kotlin.collections.MapsKt hashMapOf 1 new java.util.HashMap<>(java.util.Map.of($*))
            kotlin.collections.MapsKt linkedMapOf 1 new java.util.HashMap<>(java.util.Map.of($*))
            kotlin.collections.MapsKt createMapBuilder 0 new java.util.HashMap<>()
            kotlin.collections.MapsKt createMapBuilder 1 new java.util.HashMap<>()
            kotlin.collections.MapsKt build 1 $0
            kotlin.collections.CollectionsKt createListBuilder 0 new java.util.ArrayList<>()
            kotlin.collections.CollectionsKt createListBuilder 1 new java.util.ArrayList<>()
            kotlin.collections.CollectionsKt build 1 $0
            kotlin.collections.MapsKt getValue 2 $0.get($1)
            kotlin.collections.CollectionsKt first 1 $0.get(0)
            kotlin.collections.CollectionsKt firstOrNull 1 $0.stream().findFirst().orElse(null)/*FIRST_OR_NULL*/
            kotlin.collections.CollectionsKt single 1 $0.get(0)
            kotlin.collections.CollectionsKt singleOrNull 1 $0.stream().findFirst().orElse(null)/*FIRST_OR_NULL*/
            kotlin.collections.CollectionsKt last 1 $0.getLast()
            kotlin.collections.CollectionsKt lastOrNull 1 $0.getLast()
            kotlin.collections.CollectionsKt toList 1 java.util.List.copyOf($0)
            kotlin.collections.CollectionsKt toMutableList 1 new java.util.ArrayList<>($0)
            kotlin.collections.CollectionsKt chunked 2 com.google.common.collect.Lists.partition($0, $1)
            kotlin.collections.CollectionsKt maxOrThrow 1 java.util.Collections.max($0)
            kotlin.collections.CollectionsKt maxOrNull 1 java.util.Collections.max($0)
            kotlin.collections.CollectionsKt minOrThrow 1 java.util.Collections.min($0)
            kotlin.collections.CollectionsKt minOrNull 1 java.util.Collections.min($0)
            kotlin.collections.CollectionsKt asSequence 1 $0.stream()
            kotlin.sequences.SequencesKt map 2 $0.map($1)
            kotlin.sequences.SequencesKt filter 2 $0.filter($1)
            kotlin.sequences.SequencesKt onEach 2 $0.peek($1)
            kotlin.sequences.SequencesKt take 2 $0.limit($1)
            kotlin.sequences.SequencesKt toList 1 $0.toList()
            kotlin.jvm.optionals.OptionalsKt getOrNull 1 $0.orElse(null)
            kotlin.Result constructor-impl 1 $0
            kotlin.Result box-impl 1 $0
            kotlin.Result unbox-impl 1 $0
            kotlinx.coroutines.DelayKt delay 2 Thread.sleep($0)
            kotlinx.coroutines.DelayKt delay-VtjQ1oo 2 Thread.sleep($0)
            kotliquery.Session single 3 $0.run($1.map($2).getAsSingle())
            kotliquery.Session list 3 $0.run($1.map($2).getAsList())
            kotliquery.Session update 2 $0.run($1.getAsUpdate())
            kotliquery.Session execute 2 $0.run($1.getAsExecute())
            org.springframework.jdbc.core.JdbcOperationsExtensionsKt query 4 $0.query($1, $3, $2)
            org.springframework.data.repository.CrudRepositoryExtensionsKt findByIdOrNull 2 $0.findById($1).orElse(null)
            """.lines().map(line -> line.split(" ", 4)).collect(
            Collectors.toUnmodifiableMap(words -> words[0] + "." + words[1] + "/" + words[2], words -> words[3]));

    private KotlinLibrary() {}

    /** Whether a type is an interface of property delegates, which only the accessors of a property call. */
    public static boolean isDelegate(String type) {
        return type.equals("kotlin.properties.ReadWriteProperty") || type.equals("kotlin.properties.ReadOnlyProperty");
    }

    /** Returns Java code for a call, with {@code $0} for its first argument. The code is empty if it does nothing. */
    public static Optional<String> inJava(String type, String method, int arguments) {
        String name = type.replace("kotliquery.Transactional", "kotliquery.") + "." + method;
        return WITHOUT_EFFECT.matcher(name).matches() || name.equals("kotlin.ResultKt.throwOnFailure")
                ? Optional.of("")
                : (arguments == 1 && BOXING.matcher(name).matches())
                                || CAST.matcher(name).matches()
                        ? Optional.of("$0")
                        : Optional.ofNullable(IN_JAVA.get(name + "/" + arguments));
    }

    /** Returns what the Java code of a call leaves out about its first argument. */
    public static Optional<KotlinHint> hint(String type, String method) {
        return Optional.ofNullable(
                switch (type + "." + method) {
                    case "kotlin.jvm.internal.Intrinsics.checkNotNull",
                            "kotlin.jvm.internal.Intrinsics.checkNotNullExpressionValue" -> KotlinHint.NOT_NULL;
                    case "kotlin.ResultKt.throwOnFailure" -> KotlinHint.OR_THROW;
                    case "kotlin.Result.box-impl" -> KotlinHint.CONVERTED;
                    default -> null;
                });
    }

    /** Whether a function throws no checked exception, unless it is given a callback that does. */
    public static boolean onlyComputes(String type, String method) {
        return COMPUTING.matcher(type + "." + method).matches();
    }

    /** Whether a library runs the code of an object of this type when it is given one. */
    public static boolean isCallback(String type) {
        return CALLBACK.matcher(type).matches();
    }

    /** Returns a function that changes the collection in its first parameter as a method of that collection. */
    public static Optional<String> asMutator(String type, String method, List<String> parameters) {
        return type.startsWith("kotlin.collections.")
                        && !parameters.isEmpty()
                        && Containers.isSynchronous(parameters.get(0))
                        && Containers.mutates(method)
                ? Optional.of("$0." + method.replace("OrNull", "") + (parameters.size() > 1 ? "($1)" : "()"))
                : Optional.empty();
    }

    /** Returns the name of a decompiled function as its source has it. */
    public static String sourceName(String method) {
        int hash = method.indexOf(MANGLED);
        return hash > 0 ? method.substring(0, hash) : method;
    }

    /** Returns how an update count passes through a function. */
    public static Optional<Callbacks.Flow> flow(String type, String function) {
        String method = sourceName(function);
        if (type.equals(IN_PLACE) || startsCoroutine(type, method)) {
            return Optional.of(method.equals("launch") ? Callbacks.Flow.CONSUME : Callbacks.Flow.MAP);
        }
        return Optional.of(
                        switch (method) {
                            case "using", "transaction" -> Callbacks.Flow.MAP;
                            case "sumOfInt", "sumOfLong" -> Callbacks.Flow.SUM;
                            case "run", "awaitAll", "flatten", "toIntArray" -> Callbacks.Flow.KEEP;
                            case "joinToString" -> Callbacks.Flow.AGGREGATE;
                            default -> Callbacks.Flow.UNKNOWN;
                        })
                .filter(flow -> flow != Callbacks.Flow.UNKNOWN
                        && (type.startsWith("kotlin") || type.startsWith("kotliquery.") || Exposed.has(type)));
    }

    /** Whether a function of {@code Result} only tells if there was an exception. */
    public static boolean testsForException(String method) {
        return method.endsWith(MANGLED + "impl")
                && List.of("isSuccess", "isFailure", "exceptionOrNull").contains(sourceName(method));
    }

    /** Whether a function returns a new map with the entries or pairs of its arguments, of which later ones win. */
    public static boolean joinsMaps(String type, String method) {
        return type.equals("kotlin.collections.MapsKt") && method.matches("plus|to(?:Mutable)?Map|\\w*[mM]apOf");
    }

    public static boolean isPair(String type) {
        return type.equals("kotlin.Pair");
    }

    /** Whether a property of this type is a column, which a generator for Java makes a field. */
    public static boolean isColumn(String type) {
        return type.equals("org.jooq.TableField");
    }

    public static boolean checksForNull(String type, String method) {
        return type.equals("kotlin.jvm.internal.Intrinsics") && method.startsWith("checkNotNull");
    }

    /** Whether the name of a type says little without the type arguments, which bytecode lacks. */
    public static boolean isGeneric(String type) {
        return GENERIC.matcher(type).matches();
    }

    /** Whether a cast to a library's type is one to a supertype. */
    public static boolean isWidened(String to) {
        return SUPERTYPE.matcher(to).matches();
    }

    /** Whether a parameter of this type makes a function a suspending one. */
    public static boolean isContinuation(String type) {
        return type.equals("kotlin.coroutines.Continuation");
    }

    public static boolean startsCoroutine(String type, String method) {
        return type.startsWith("kotlinx.coroutines.")
                && type.endsWith("Kt")
                && BUILDER.matcher(method).matches();
    }

    /** Whether a type is a coroutine context that has no dispatcher. */
    public static boolean isNeutralContext(String type) {
        return NEUTRAL_CONTEXT.matcher(type).matches();
    }

    /** Whether a type is a coroutine context that has no dispatcher, but replaces the parent of a coroutine. */
    public static boolean isParentContext(String type) {
        return type.matches("kotlinx\\.coroutines\\.(?:NonCancellable|CompletableJob)");
    }

    /** Whether a function that starts a coroutine returns before that has ended. */
    public static boolean returnsAtOnce(String builder) {
        return builder.equals("launch") || builder.equals("async");
    }

    /** Whether a method makes one coroutine context of others, or of an executor. */
    public static boolean combinesContexts(String type, String method) {
        return (type.matches("kotlinx?\\.coroutines\\..*") && method.equals("plus"))
                || (type.equals("kotlinx.coroutines.ExecutorsKt") && method.equals("from"));
    }

    public static boolean createsCarryingExecutor(String type, String method) {
        return type.equals("dev.fencing.runtime.CurrentJob") && method.equals("executor");
    }

    /** Whether a function runs its callback on the thread that calls it, or that reads the sequence that it returns. */
    static boolean runsInPlace(String type) {
        return IN_PLACE_TYPES.matcher(type).matches() || type.equals("kotlin.sequences.SequencesKt");
    }

    static boolean changesThread(String type, String method) {
        return type.equals("kotlin.concurrent.ThreadsKt") || startsCoroutine(type, method);
    }
}
