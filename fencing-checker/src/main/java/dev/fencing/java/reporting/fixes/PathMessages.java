package dev.fencing.java.reporting.fixes;

import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.HandOffs;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.PathReceivers;
import dev.fencing.java.jobs.execution.Placements;
import dev.fencing.java.jobs.execution.SecondCallers;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.PathVerdict;
import dev.fencing.java.jobs.paths.PoolTracer;
import dev.fencing.java.jobs.paths.Reach;
import dev.fencing.java.jobs.paths.Reach.Cover;
import dev.fencing.java.jobs.paths.ReportedPath;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.message.Language;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes a path to a write that is not accepted: where it begins, its calls, and what is wrong with it. */
public record PathMessages(CallGraph graph) {

    /** A longer chain is shown without its middle. Reports have all of it. */
    private static final int LONGEST_CHAIN = 6;

    /**
     * Returns the message.
     *
     * @param subject the beginning of the sentence, such as "This call writes"
     * @param entryPoints how many methods begin the paths that the finding stands for
     */
    public String message(ReportedPath route, List<PathStep> chain, String subject, long entryPoints) {
        Reach reach = route.step().reach();
        return subject + " the fenced table " + reach.table().name() + " " + problem(route, chain) + calls(chain) + "."
                + (route.start() == Start.JOB || route.start() == Start.ESCAPED || route.lacksLease()
                        ? handOff(chain).map(this::describe).orElse("")
                        : "")
                + (reach.isCovered() && route.verdict() == PathVerdict.REJECTED
                        ? " The @NonJobWriter on the way checks no lease."
                        : "")
                + (entryPoints > 1 ? " " + entryPoints + " entry points lead here." : "");
    }

    /** Returns a further sentence if all paths begin in unused code, which needs deleting and no annotation. */
    public String ifUnused(List<ReportedPath> routes) {
        List<Member> first =
                routes.stream().map(each -> each.first().member()).distinct().toList();
        if (routes.stream().anyMatch(each -> each.foreign() || each.start().isBackground())
                || !first.stream().allMatch(this::isUnused)) {
            return "";
        }
        return " Nothing calls " + (first.size() == 1 ? first.get(0).sourceName() : "any of them")
                + (BuildVisibility.of(graph.module()) == BuildVisibility.WHOLE_BUILD
                        ? " in this build."
                        : " in this module.");
    }

    private boolean isUnused(Member member) {
        EntryPoints entries = EntryPoints.of(graph);
        List<Links.Link> calls = Links.of(graph).to(member);
        boolean areOfOtherClasses = !calls.isEmpty()
                && calls.stream()
                        .allMatch(link ->
                                new PathReceivers(graph).narrow(link, "").isEmpty());
        return !member.isConstructor()
                && (entries.isUncalled(member) || areOfOtherClasses)
                && !entries.mayBeJob(member)
                && !entries.mayHaveUnseenCaller(member)
                && !new SecondCallers(graph).areLikely(member)
                && !new SecondCallers(graph).arePossible(member)
                && !member.method().name().equals("main");
    }

    public static Language language(Member member) {
        return Language.of(member.in().file().path());
    }

    /** Returns the kind of a path's entry point as the report shows it. */
    public static String kind(ReportedPath route) {
        // An aspect is judged like a request, but it runs for whoever calls the advised method.
        boolean isAspect =
                Trees.hasAnnotation(route.first().member().in().type().annotations(), "Aspect");
        return route.start() == Start.REQUEST && isAspect ? "aspect" : kind(route.start());
    }

    public static String kind(Start start) {
        return switch (start) {
            case JOB -> "fenced job";
            case ASSUMED -> "method that takes a fenced transaction";
            case UNCALLED -> "@FencedWrite method without a caller in this module";
            case NON_JOB -> "non-job writer";
            case REQUEST, HANDLER -> "request handler";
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
            case POSSIBLE, UNKNOWN -> "unknown entry point";
        };
    }

    /** Returns the last step of a chain that leaves the thread, other than to start a job. */
    Optional<PathStep> handOff(List<PathStep> chain) {
        Placements placements = Placements.of(graph);
        return chain.stream()
                .filter(step ->
                        step.start().filter(start -> start != Start.ESCAPED).isEmpty() || isAsynchronous(step.member()))
                .filter(step -> places(step).anyMatch(place -> placements.leavesThread(step.member(), place)))
                .reduce((caller, callee) -> callee);
    }

    public boolean isAsynchronous(Member member) {
        Placements placements = Placements.of(graph);
        return placements.of(member).stream().anyMatch(place -> placements.leavesThread(member, place));
    }

    /** Returns the callee of a step, if an annotation on another class of its hierarchy makes it asynchronous. */
    Optional<Member> inheritingAsync(PathStep step) {
        return step.next() instanceof PathStep.Call next
                        && step.at() instanceof Expression.Call call
                        && Placements.of(graph).inheritsAsync(graph.body(step.member()), call, next.callee())
                ? Optional.of(next.callee())
                : Optional.empty();
    }

    boolean isOnOtherPool(List<PathStep> chain) {
        return chain.stream()
                .anyMatch(step -> step.next() instanceof PathStep.Call call
                        ? call.callee().method().body().isEmpty()
                                && !PoolTracer.of(graph).isOfJob(step.member(), step.at())
                        : step.own()
                                .filter(own -> !own.reach().onJobConnection())
                                .isPresent());
    }

    private Stream<Placements.Placement> places(PathStep step) {
        return step.next() instanceof PathStep.Call call
                ? Links.of(graph).from(step.member()).stream()
                        .filter(link -> link.callee().equals(call.callee())
                                && link.call().span().equals(step.at().span()))
                        .flatMap(link -> link.places().stream())
                : Placements.of(graph).of(step.member(), step.at()).stream();
    }

    /** Names the call that leaves the thread, such as {@code pool.execute() in Sweep.run}. */
    private String describe(PathStep step) {
        Member member = step.member();
        if (isAsynchronous(member)) {
            return " The thread changes at the asynchronous " + member.sourceName() + ".";
        } else if (inheritingAsync(step).isPresent()) {
            return " " + inheritingAsync(step).orElseThrow().sourceName()
                    + " is asynchronous, because its bean has or inherits @Async.";
        }
        // An object of a task's class is no callback, and its step is the call that is given it.
        Optional<Expression.Call> call =
                graph.body(member).syntax().enclosingClosure(step.at()).isPresent()
                        ? new HandOffs(graph).around(member, step.at())
                        : step.at() instanceof Expression.Call own ? Optional.of(own) : Optional.empty();
        if (call.isEmpty()) {
            return " " + member.sourceName() + " keeps or returns the callback.";
        }
        String where = describe(call.get()) + " in " + member.sourceName();
        return new HandOffs(graph).isCertain(member, step.at())
                ? " The thread changes at " + where + "."
                : " It is not known on which thread " + where + " runs its callback.";
    }

    private static String describe(Expression.Call call) {
        String receiver = call.receiver().map(Trees::nameOf).orElse("");
        return call.name().equals(BodySyntax.CONSTRUCTOR)
                ? "new " + Names.simple(receiver) + "()"
                : (receiver.isEmpty() ? "" : receiver + ".") + KotlinLibrary.sourceName(call.name()) + "()";
    }

    public static String calls(List<PathStep> chain) {
        List<String> names =
                chain.stream().map(step -> step.member().sourceName()).toList();
        int kept = LONGEST_CHAIN / 2;
        return names.size() < 2
                ? ""
                : ": "
                        + (names.size() <= LONGEST_CHAIN + 1
                                ? String.join(" -> ", names)
                                : String.join(" -> ", names.subList(0, kept)) + " -> (" + (names.size() - LONGEST_CHAIN)
                                        + " more) -> "
                                        + String.join(" -> ", names.subList(names.size() - kept, names.size())));
    }

    private String problem(ReportedPath route, List<PathStep> chain) {
        Reach reach = route.step().reach();
        String kind = kind(route);
        String a = (kind.matches("[aeiou].*") ? "an " : "a ") + kind + (route.foreign() ? " of another module" : "");
        return switch (route.start()) {
            case JOB, ESCAPED -> {
                if (route.start() == Start.JOB && reach.onJobConnection()) {
                    yield "in a job, without the epoch predicate";
                }
                yield isOnOtherPool(chain)
                        ? "on a connection that no job fences"
                        : "in code that may run on another thread, outside any job";
            }
            case CLAIMED, ASSUMED -> "under a claim, but not in a fenced job or transaction";
            case UNPROXIED, UNFENCED, UNCALLED -> "in " + a;
            case SCHEDULED, LISTENER, STEP, LOOP, SHUTDOWN -> "in " + a + " that has no lease";
            case NON_JOB, REQUEST, HANDLER, EVENT ->
                route.start() == Start.NON_JOB && reach.cover() == Cover.NONE
                        ? "in a @NonJobWriter for other tables"
                        : "for " + a + ", outside a @NonJobWriter";
            case POSSIBLE -> "in a method that a request calls, but that a framework may call too";
            case UNKNOWN ->
                reach.isCovered()
                        ? "from an entry point that is neither a known request handler nor annotated"
                        : "outside a fenced job or a @NonJobWriter";
        };
    }
}
