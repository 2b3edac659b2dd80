package dev.fencing.java.checks.jobs;

import dev.fencing.finding.Rule;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.JobStarts;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.FencedTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reports a {@code @FencedJob} that runs on an object without its proxy, and so takes no lease. */
final class BypassedProxyCheck {

    private record Call(Member caller, int start) {}

    private final OrmAnalysis orm;
    private final Paths paths;
    private final CallGraph graph;
    private final FencedJobMethods jobs;
    private final JobStarts starts;
    private final Map<Call, List<String>> bypassedJobs = new HashMap<>();
    private @Nullable Map<Member, List<BareCalls.Found>> carried;

    BypassedProxyCheck(OrmAnalysis orm, Paths paths, JobStarts starts) {
        this.orm = orm;
        this.paths = paths;
        this.graph = orm.graph();
        this.jobs = new FencedJobMethods(graph);
        this.starts = starts;
    }

    void check(Member member, FileFindings findings) {
        jobs.annotation(member).filter(member.method().annotations()::contains).ifPresent(annotation -> {
            checkBaseClasses(member, annotation, findings);
            checkQuartz(member, annotation, findings);
        });
        if (!graph.isIndexed(member) || starts.mayStart(member)) {
            TypedBody body = graph.body(member);
            body.syntax().calls().forEach(call -> checkDirect(body, call, findings));
        }
        carried().getOrDefault(member, List.of()).forEach(found -> checkCarried(found, findings));
    }

    List<String> bypassedAt(Member caller, int start) {
        return List.copyOf(bypassedJobs.getOrDefault(new Call(caller, start), List.of()));
    }

    private void checkDirect(TypedBody body, Expression.Call call, FileFindings findings) {
        for (Member job : FrameworkCalls.of(graph).targets(body, call)) {
            if (jobs.isJob(job) && !continues(body.member(), call, job)) {
                new BareCalls(graph, job)
                        .direct(body, call)
                        .ifPresent(origin -> bypassed(body.member(), call, job, origin, findings));
            }
        }
    }

    /** Returns the calls by their members. A finding names only the first job and origin, so their order is fixed. */
    private Map<Member, List<BareCalls.Found>> carried() {
        if (carried == null) {
            carried = graph.members()
                    .filter(each -> each.hasBody() && jobs.isJob(each))
                    .flatMap(job -> new BareCalls(graph, job).carried().stream())
                    .sorted(Comparator.comparing((BareCalls.Found each) -> !each.isCertain())
                            .thenComparing(each -> each.job().className())
                            .thenComparing(each -> each.origin().member().className()))
                    .collect(Collectors.groupingBy(each -> reportedAt(each).member()));
        }
        return carried;
    }

    /** A registry may be in a module that is never checked. */
    private Mention reportedAt(BareCalls.Found found) {
        return orm.scopes().isChecked(found.call().member()) ? found.call() : found.origin();
    }

    private void checkCarried(BareCalls.Found found, FileFindings findings) {
        Member member = found.call().member();
        Expression call = found.call().at();
        Member job = found.job();
        if (continues(member, call, job) || !graph.module().runTogether(member.in(), job.in())) {
            return;
        }
        boolean isError = found.isCertain() && !orm.scopes().isFenced(member, call);
        String origin = found.origin().member().sourceName();
        Mention place = reportedAt(found);
        String caller = place.member().equals(member) ? "This call" : member.sourceName();
        String message = caller + (found.isCertain() ? " runs" : " may run") + " the @FencedJob " + job.sourceName()
                + " on an object from " + origin + ", which has no proxy. The job then runs without its lease";
        String fix = Trees.isThis(found.origin().at())
                ? "Do not pass this in " + origin + ". Let Spring inject the bean into the code that runs it."
                : "Let Spring inject " + job.in().type().name() + " as a bean, instead of using the object from "
                        + origin + ".";
        List<String> known = bypassedJobs.computeIfAbsent(
                new Call(place.member(), place.at().span().start()), key -> new ArrayList<>());
        boolean isNew = !known.contains(job.in().file().path());
        if (isNew) {
            known.add(job.in().file().path());
        }
        // The warning for one job must not hide the error for another in the same file.
        if (isNew || isError) {
            report(
                    job,
                    place.member(),
                    place.at().span(),
                    isError ? paths.tables(job) : Set.of(),
                    message,
                    fix,
                    findings);
        }
    }

    private void checkQuartz(Member job, Annotation annotation, FileFindings findings) {
        new QuartzFactories(graph, job).withoutProxy().ifPresent(found -> {
            String message = "The Quartz scheduler of " + found.setUp().sourceName()
                    + " creates its jobs without a proxy. There, this @FencedJob runs without its lease";
            String fix =
                    "Give the SchedulerFactoryBean Spring's own factory, with setJobFactory(new SpringBeanJobFactory()).";
            report(
                    job,
                    job,
                    annotation.span(),
                    found.isCertain() ? paths.tables(job) : Set.of(),
                    message,
                    fix,
                    findings);
        });
    }

    /** A base class in a module that is not checked gets no finding, so the job that it calls on itself does. */
    private void checkBaseClasses(Member job, Annotation annotation, FileFindings findings) {
        for (CallGraph.Site site : graph.callers(job)) {
            if (!orm.scopes().isChecked(site.caller())
                    && Trees.isItself(graph.body(site.caller()).receiver(site.call()))
                    && !orm.scopes().isFenced(site.caller(), site.call())) {
                String message = site.caller().sourceName()
                        + " bypasses the proxy of this @FencedJob, which then runs without its lease";
                String fix = "Move the job to another bean, and call it from here.";
                report(job, job, annotation.span(), paths.tables(job), message, fix, findings);
                return;
            }
        }
    }

    /** A job may call the method that it overrides, or itself. It already has the lease. */
    private boolean continues(Member caller, Expression call, Member job) {
        return jobs.isJob(caller)
                && caller.method().name().equals(job.method().name())
                && orm.scopes().isFenced(caller, call);
    }

    private void bypassed(Member member, Expression.Call call, Member job, Expression origin, FileFindings findings) {
        bypassedJobs
                .computeIfAbsent(new Call(member, call.span().start()), key -> new ArrayList<>())
                .add(job.in().file().path());
        boolean fenced = orm.scopes().isFenced(member, call);
        String message = "This call bypasses the proxy of the @FencedJob " + job.sourceName()
                + ", which then runs without its lease";
        String fix = fenced
                ? "Move what both jobs do into another method, and call that."
                : Trees.isItself(origin)
                        ? "Move the job to another bean, and call it there."
                        : "Inject the bean instead of creating it with new.";
        if (fenced) {
            new JobProblem(member, Rule.UnproxiedJob, call.span(), message, fix).report(Set.of(), "", findings);
        } else {
            report(job, member, call.span(), paths.tables(job), message, fix, findings);
        }
    }

    private void report(
            Member job,
            Member member,
            Span at,
            Set<FencedTable> tables,
            String message,
            String fix,
            FileFindings findings) {
        new JobProblem(member, Rule.UnproxiedJob, at, message, fix).report(tables, " and may write", findings);
        BypassedJobs.of(graph.module()).add(job, member, at, tables.isEmpty() ? Rule.UnproxiedJob : Rule.UnfencedWrite);
    }
}
