package dev.fencing.java.checks.jobs;

import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.libraries.Frameworks;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.libraries.Propagation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.reporting.fixes.JobAdvice;
import dev.fencing.java.reporting.fixes.PathMessages;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the {@code @FencedJob} declarations that the runtime refuses at startup. The runtime may not depend on the
 * checker, so the rules exist twice, and {@code DeclarationsAgreeTest} compares the two.
 */
record InvalidJobCheck(CallGraph graph, JobSettings job) {

    /**
     * Why startup fails, as the end of a sentence, and what to change.
     *
     * @param isCertain false if an aspect that the checks do not see would give the bean a proxy, so that it starts
     */
    record Refusal(String reason, String fix, boolean isCertain) {
        Refusal(String reason, String fix) {
            this(reason, fix, true);
        }
    }

    private static final Set<String> SKIPPED_RESULTS = Set.of("void", "Void", "boolean", "Boolean", "Optional");

    private static final Pattern DURATION = Pattern.compile("\\+?(?:0++|\\(?(?:\\s?\\d++(?:[mun]s|[dhms]))++\\)?)");

    private static final Pattern WITHOUT_UNIT = Pattern.compile("\\+?0*+\\d++");

    private static final Pattern LITERAL = Pattern.compile("'[^']*+'|\"[^\"]*+\"");
    private static final Pattern EXPRESSION = Pattern.compile("#\\{([^{}]*+)}");
    private static final Pattern VARIABLE = Pattern.compile("#(?!this\\b)([\\p{javaJavaIdentifierPart}]+)");

    Optional<Refusal> refusal() {
        return signature()
                .or(this::name)
                .or(this::durations)
                .or(this::parameters)
                .or(this::combination)
                .or(this::subclass);
    }

    private Optional<Refusal> signature() {
        Member member = job.member();
        Method method = member.method();
        if (isCalledOnTheBeanItself(member)) {
            return refuse(
                    "Spring calls it without the proxy when it creates or destroys the bean",
                    "To run a job at startup, use a @FencedJob method with "
                            + PathMessages.language(member).startupListener() + ".");
        } else if (method.parameters().stream().anyMatch(each -> KotlinLibrary.isContinuation(each.type()))) {
            return refuse(
                    "it is a suspend function, which could go on after the job has ended",
                    "Remove suspend, and call the suspending code in runBlocking { … }.");
        } else if (new JobAdvice(graph).hasDeferredResult(member)) {
            return refuse(
                    "its result could do work after the job has ended",
                    "Finish the work in the method, and return void or a plain value. @Async works on a void method.");
        } else if (job.maySkip() && !SKIPPED_RESULTS.contains(Names.simple(method.result()))) {
            return refuse(
                    "a skipped call has no " + Names.simple(method.result()) + " to return",
                    "Set ifTaken = FencedJob.IfTaken.THROW. An overlapping call then throws.");
        }
        return Optional.empty();
    }

    private boolean isCalledOnTheBeanItself(Member member) {
        return graph.methodAnnotations(member).anyMatch(Frameworks::injects)
                || (member.method().parameters().isEmpty()
                        && graph.module().withSupertypes(member.className()).stream()
                                .filter(type -> !graph.isApplication(type))
                                .anyMatch(type -> Frameworks.isLifecycleMethod(
                                        Names.simple(type), member.method().name())));
    }

    private Optional<Refusal> name() {
        if (job.isEmpty("value")) {
            return refuse("its name is blank", "Give the job a name.");
        }
        return job.text("value").stream()
                .flatMap(name -> EXPRESSION.matcher(name).results())
                .filter(expression ->
                        !isValid(LITERAL.matcher(expression.group(1)).replaceAll("")))
                .findFirst()
                .map(expression -> new Refusal(
                        expression.group() + " in its name does not refer to the method's parameters",
                        "Write #{#name} for a parameter, or #{#p0} for the first one."));
    }

    private boolean isValid(String expression) {
        List<Parameter> parameters = job.member().method().parameters();
        List<String> known = Stream.concat(
                        parameters.stream().map(Parameter::name),
                        IntStream.range(0, parameters.size()).mapToObj(i -> "p" + i))
                .toList();
        List<String> used = VARIABLE.matcher(expression)
                .results()
                .map(each -> each.group(1))
                .toList();
        return known.containsAll(used) && (!used.isEmpty() || expression.contains("@"));
    }

    private Optional<Refusal> durations() {
        for (String element : List.of("lease", "minInterval", "maxRunTime", "maxWait")) {
            String text = job.text(element).orElse("");
            if (text.isEmpty() || text.contains("${")) {
                continue;
            }
            if (WITHOUT_UNIT.matcher(text).matches()) {
                String start = element + " = \"" + text;
                return refuse(
                        element + " is \"" + text + "\", which has no unit",
                        "Write " + start + "s\" for seconds, or " + start + "ms\" for milliseconds.");
            }
            boolean mayBeZero = element.equals("minInterval") || element.equals("maxWait");
            if (!isDuration(text) || (!mayBeZero && text.chars().noneMatch(c -> c >= '1' && c <= '9'))) {
                return refuse(
                        element + " is \"" + text + "\"",
                        "Write a " + (mayBeZero ? "" : "positive ") + "duration such as 30s, 5m or PT1H.");
            }
        }
        return Optional.empty();
    }

    private static boolean isDuration(String text) {
        try {
            return DURATION.matcher(text.toLowerCase(Locale.ROOT)).matches()
                    || !Duration.parse(text).isNegative();
        } catch (DateTimeParseException invalid) {
            return false;
        }
    }

    private Optional<Refusal> parameters() {
        if (!job.omitsIfTaken() || !new JobAdvice(graph).takesData(job.member())) {
            return Optional.empty();
        }
        String reason = "it has parameters and no ifTaken, so a skipped call could lose its work";
        String wait = "ifTaken = FencedJob.IfTaken.WAIT";
        String skip = "ifTaken = FencedJob.IfTaken.SKIP if all calls with one name do the same work.";
        if (job.resumesAfterCrash()) {
            // Such a job cannot wait or throw.
            return refuse(
                    reason,
                    "Set " + skip + " Otherwise, put what differs into the name first." + JobNameCheck.RENAMING);
        }
        // A listener that skips can lose a message, even if its duplicate does the same work.
        return refuse(reason, job.isListener(graph) ? "Set " + wait + "." : "Set " + wait + ", or " + skip);
    }

    private Optional<Refusal> combination() {
        String ifTaken = job.ifTaken();
        if (job.resumesAfterCrash() && !job.skipsAtOnce()) {
            return refuse(
                    "a job with ifTaken = " + ifTaken + " is repeated by its caller",
                    "Remove either resume or ifTaken.");
        } else if (job.isSet("maxWait")
                && !job.resumesAfterCrash()
                && (ifTaken.equals("SKIP") || ifTaken.equals("THROW"))) {
            return refuse("maxWait has no effect with ifTaken = " + ifTaken, "Remove maxWait.");
        } else if (job.maxAttempts().equals(Optional.of(0))) {
            return refuse("maxAttempts is 0", "Set it to at least 1.");
        } else if (job.maxAttempts().isPresent() && !job.resumesAfterCrash() && !ifTaken.equals("STAND_BY")) {
            return refuse("maxAttempts has no effect on a job that is not resumed", "Set resume = AFTER_CRASH.");
        }
        return new DeclaredTransactions(graph)
                .of(job.member())
                .filter(each -> !job.keepsTransactions() && each.names(Propagation.NOT_SUPPORTED, Propagation.NEVER))
                .map(any -> new Refusal(
                        "its @Transactional asks for no transaction, but the job runs in one",
                        "Set transactions = FencedJob.Transactions.EACH."));
    }

    /** The runtime creates a subclass of a bean that has no proxy yet. */
    private Optional<Refusal> subclass() {
        List<Member> members = graph.module().hierarchy(job.member().in()).stream()
                .filter(in -> !in.file().text().isEmpty())
                .flatMap(Known::methods)
                .toList();
        Known finalClass = finalClass().orElse(null);
        DeclaredTransactions transactions = new DeclaredTransactions(graph);
        // A transactional bean may have the proxy of its interface.
        if (finalClass != null
                && members.stream().allMatch(each -> transactions.written(each).isEmpty())) {
            String name = finalClass.type().name();
            String kind = finalClass.file().isKotlin() ? " an open class." : " an ordinary class that is not final.";
            return Optional.of(
                    new Refusal("its proxy cannot extend the final class " + name, "Make " + name + kind, false));
        }
        Optional<Member> finalMethod = members.stream()
                .filter(each -> !CallGraph.isGenerated(each) && isFinalInstanceMethod(each))
                .findFirst();
        if (finalMethod.isEmpty()
                || members.stream().anyMatch(each -> transactions.of(each).isPresent())) {
            return Optional.empty();
        }
        String reason = "its proxy cannot override the final method "
                + finalMethod.get().sourceName();
        return Optional.of(new Refusal(reason, "Remove final.", false));
    }

    /** Returns the job's class if that is final, or else a final bean that inherits the job. */
    private Optional<Known> finalClass() {
        Member member = job.member();
        if (isFinalClass(member.in())) {
            return Optional.of(member.in());
        }
        return graph.subtypes(member.className())
                .flatMap(type -> graph.module().type(type).stream())
                .filter(in -> isFinalClass(in)
                        && Components.of(graph).contains(in.type().qualifiedName()))
                .findFirst();
    }

    /** Kotlin is read from its class files, where a class that the all-open plugin has opened is not final. */
    static boolean isFinalClass(Known in) {
        return in.isRecord() || SourceText.hasModifier(in.file(), in.type().span(), "final");
    }

    /** The tree does not tell a final method from a static one, so this reads the modifiers in the source. */
    static boolean isFinalInstanceMethod(Member member) {
        Method method = member.method();
        return method.isFinal()
                && !method.isPrivate()
                && method.body().isPresent()
                && SourceText.hasModifier(member.in().file(), method.span(), "final")
                && !SourceText.hasModifier(member.in().file(), method.span(), "static");
    }

    private static Optional<Refusal> refuse(String reason, String fix) {
        return Optional.of(new Refusal(reason, fix));
    }
}
