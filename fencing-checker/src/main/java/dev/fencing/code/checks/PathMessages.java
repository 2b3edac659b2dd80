package dev.fencing.code.checks;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.PathCheck.Path;
import dev.fencing.code.execution.Contexts;
import dev.fencing.code.execution.JobCode;
import dev.fencing.code.execution.JobMethods;
import dev.fencing.code.execution.Placements;
import dev.fencing.code.execution.Roles;
import dev.fencing.code.execution.Start;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.paths.Pools;
import dev.fencing.code.paths.Reach;
import dev.fencing.code.paths.Reach.Cover;
import dev.fencing.code.paths.Step;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Field;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a path to a write that is not accepted: where it begins, its calls, and the annotation to add. */
record PathMessages(CallGraph graph, Contexts contexts) {

    private static final String CARRY =
            "In a job, write on the job's thread, or pass the task through CurrentJob.carry(task).";
    private static final String NAME_PER_MESSAGE =
            " To handle messages in parallel, end the name with the message's id, such as -#{#message.id}.";
    private static final String USE_POOL =
            "In a job, use the application's own DataSource, and take each connection inside the job.";

    /** {@code subject} is the beginning of the sentence, such as "This call writes". */
    String message(Path path, List<Step> chain, String subject) {
        String calls = chain.size() < 2
                ? ""
                : ": " + chain.stream().map(step -> name(step.member())).collect(Collectors.joining(" -> "));
        String writer = path.step().reach().isCovered() && path.verdict() == Reach.Verdict.REJECTED
                ? " The @NonJobWriter on the way checks no lease."
                : "";
        return subject + " the fenced table " + path.step().reach().table().name() + " " + problem(path, chain) + calls
                + "." + writer;
    }

    String fix(Path path, List<Step> chain) {
        Member member = path.step().member();
        Reach reach = path.step().reach();
        if (reach.isCovered() && reach.table().hasEpochColumn()) {
            return path.start() == Start.JOB || path.start().hasClaim()
                    ? "Call a @FencedWrite method instead."
                    : startJob(path) + " Call a @FencedWrite method instead of the writer, with the token of"
                            + " FencedTransactions.current()." + optOut(path);
        }
        return switch (path.start()) {
            case JOB -> stay(chain);
            case ESCAPED ->
                stay(chain)
                        + (isReachedByJob(path.first())
                                ? ""
                                : " If no job runs this code, " + declare(service(path), reach));
            case UNFENCED -> "Write only tables that are not fenced here, or move the write out of runUnfenced.";
            case UNPROXIED -> OrmMessages.allowProxy(member, graph);
            case CLAIMED, ASSUMED ->
                "Run it in a @FencedJob method, or replace FencedJobs.executeIfFree with executeFencedIfFree."
                        + " Without Spring, write on tx.connection() of a FencedTransaction.";
            case SCHEDULED, LISTENER, STEP, LOOP, SHUTDOWN -> startJob(path) + optOut(path);
            case NON_JOB, REQUEST, EVENT ->
                path.callers().isEmpty()
                        ? capitalize(declare(writer(chain), reach)) + orWriter(chain)
                        : capitalize(declare(service(path), reach));
            case UNCALLED ->
                "If its callers are in other modules, they are checked there: add"
                        + " @SuppressWarnings(\"UnknownEntryPoint\"). Otherwise, " + uncapitalize(startJob(path));
            case UNKNOWN ->
                (path.callers().isEmpty() ? "If it" : "If " + name(path.first().member())) + " is a job, "
                        + uncapitalize(startJob(path)) + " If it is not, "
                        + declare(
                                reach.isCovered() || !path.callers().isEmpty() ? service(path) : writer(chain), reach);
        };
    }

    /** Returns the name of a member as messages show it, such as {@code Stock.reserve}. */
    static String name(Member member) {
        String method = member.field().map(Field::name).orElse(member.method().name());
        return member.in().type().name() + (method.equals(BodySyntax.CONSTRUCTOR) ? "" : "." + method);
    }

    /** Returns the kind of an entry point as the report shows it. */
    static String kind(Start start) {
        return switch (start) {
            case JOB -> "fenced job";
            case ASSUMED -> "method that takes a fenced transaction";
            case UNCALLED -> "@FencedWrite method without a caller in this module";
            case NON_JOB -> "non-job writer";
            case REQUEST -> "request handler";
            case EVENT -> "event listener";
            case SCHEDULED -> "scheduled job";
            case LISTENER -> "message listener";
            case STEP -> "batch step";
            case LOOP -> "background loop";
            case SHUTDOWN -> "shutdown callback";
            case CLAIMED -> "holder of a claim";
            case UNPROXIED -> "@FencedJob method that no proxy can intercept";
            case ESCAPED -> "callback or other thread";
            case UNFENCED -> "callback of CurrentJob.runUnfenced";
            case UNKNOWN -> "unknown entry point";
        };
    }

    private String problem(Path path, List<Step> chain) {
        Reach reach = path.step().reach();
        String a = (path.start() == Start.EVENT ? "an " : "a ")
                + kind(path.start())
                + (path.foreign() ? " of another module" : "");
        return switch (path.start()) {
            case JOB, ESCAPED -> {
                if (path.start() == Start.JOB && reach.onJobConnection()) {
                    yield "in a job, without the epoch predicate";
                }
                yield isOnOtherPool(chain)
                        ? "on a connection that no job fences"
                        : "in code that may run on another thread, outside any job";
            }
            case CLAIMED, ASSUMED -> "under a claim, but not in a fenced job or transaction";
            case UNPROXIED, UNFENCED, UNCALLED -> "in " + a;
            case SCHEDULED, LISTENER, STEP, LOOP, SHUTDOWN -> "in " + a + " that has no lease";
            case NON_JOB, REQUEST, EVENT ->
                path.start() == Start.NON_JOB && reach.cover() == Cover.NONE
                        ? "in a @NonJobWriter for other tables"
                        : "for " + a + ", outside a @NonJobWriter";
            case UNKNOWN ->
                reach.isCovered()
                        ? "from an entry point that is neither a known request handler nor annotated"
                        : "outside a fenced job or a @NonJobWriter";
        };
    }

    /** Returns how to keep a write in its job. */
    private String stay(List<Step> chain) {
        Placements placements = Placements.of(graph);
        return isOnOtherPool(chain)
                ? USE_POOL
                : chain.stream()
                        .map(Step::member)
                        .filter(each ->
                                placements.of(each).stream().anyMatch(place -> placements.leavesThread(each, place)))
                        .findFirst()
                        .map(async -> "In a job, write on the job's thread, or give the asynchronous " + name(async)
                                + " a lease of its own with " + new JobAdvice(graph).annotation(async) + ".")
                        .orElse(CARRY);
    }

    private String startJob(Path path) {
        Member member = path.first().member();
        boolean whole = !path.foreign()
                && (path.first().start().isEmpty()
                        || JobCode.of(graph.module())
                                .at(graph.body(member), path.first().at())
                                .isEmpty());
        JobAdvice advice = new JobAdvice(graph);
        if (path.start() == Start.STEP) {
            return "Launch the batch job in a method with " + advice.forLauncher(member)
                    + ", and run its steps on that thread.";
        } else if (!whole && !path.foreign()) {
            return advice.moveOneUnit(member);
        }
        JobMethods jobs = new JobMethods(graph);
        if (jobs.isLifecycleCallback(member)) {
            return path.start() == Start.SHUTDOWN
                    ? "Move the write into a @FencedJob method."
                    : "Move the work into a @FencedJob method with @EventListener(ApplicationReadyEvent.class).";
        }
        boolean listens = path.start() == Start.LISTENER;
        return "Annotate " + name(member) + " with "
                + (listens ? advice.forListener(member) : advice.annotation(member)) + "."
                + (listens ? NAME_PER_MESSAGE : "")
                + (jobs.canBeProxied(member) ? "" : " " + OrmMessages.allowProxy(member, graph));
    }

    private String optOut(Path path) {
        Member member = path.step().member();
        Member entry = JobCode.of(graph.module())
                .at(graph.body(member), path.step().at())
                .map(JobCode.Entry::member)
                .orElse(member);
        return path.foreign()
                ? ""
                : " If a stale run can do no harm, annotate " + name(entry) + " itself with @NonJobWriter.";
    }

    private String declare(Member member, Reach reach) {
        String table = "\"" + reach.table().name() + "\"";
        return new Roles(graph.module()).nonJobTables(member).isEmpty() || reach.isCovered()
                ? "annotate " + name(member)
                        + (reach.isCovered()
                                        || JobCode.of(graph.module()).of(member).isPresent()
                                ? ""
                                : " or its class")
                        + " with @NonJobWriter(tables = " + table + ", reason = \"…\")."
                : "add " + table + " to the tables of the @NonJobWriter on " + name(member) + ".";
    }

    /** Returns the first method of a path on which {@code @NonJobWriter} would cover the write. */
    private static Member writer(List<Step> chain) {
        return chain.stream()
                .filter(step -> step.reach().cover() == Cover.NONE)
                .findFirst()
                .orElse(chain.get(chain.size() - 1))
                .member();
    }

    /** Returns the last method up to the reported one that a proxy may intercept, or else the reported one. */
    private Member service(Path path) {
        return Stream.concat(path.callers().stream(), Stream.of(path.step()))
                .filter(step -> step.reach().cover() == Cover.NONE)
                .map(Step::member)
                .filter(each -> !each.method().isFinal()
                        && !each.in().type().annotations().isEmpty()
                        && Entities.of(graph.module()).below(each.className()).isEmpty())
                .reduce(path.step().member(), (caller, callee) -> callee);
    }

    /** One annotation on a service is less work than one on each of its callers. */
    private static String orWriter(List<Step> chain) {
        return chain.size() > 1
                        && writer(chain).equals(chain.get(0).member())
                        && chain.get(1).member().method().body().isPresent()
                ? " It may go on " + name(chain.get(1).member()) + " instead."
                : "";
    }

    private boolean isReachedByJob(Step step) {
        return new JobMethods(graph).isJob(step.member())
                || contexts.at(step.member(), step.at()).stream().anyMatch(each -> each.start() == Start.ESCAPED);
    }

    private boolean isOnOtherPool(List<Step> chain) {
        return chain.stream()
                .anyMatch(step -> step.next() instanceof Step.Call call
                        ? call.callee().method().body().isEmpty()
                                && !Pools.of(graph).isOfJob(step.member(), step.at())
                        : step.next() instanceof Step.Own own
                                && !own.write().reach().onJobConnection());
    }

    private static String capitalize(String sentence) {
        return Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1);
    }

    private static String uncapitalize(String sentence) {
        return Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1);
    }
}
