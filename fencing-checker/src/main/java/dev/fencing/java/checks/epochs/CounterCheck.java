package dev.fencing.java.checks.epochs;

import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.ReportedEntryPoint;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.jobs.counters.CounterSettings;
import dev.fencing.java.jobs.counters.EpochSources;
import dev.fencing.java.jobs.counters.EpochSources.Counter;
import dev.fencing.java.jobs.counters.EpochSources.Source;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.paths.PoolTracer;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.file.Suppressions;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports {@code IncomparableEpochs}. It needs the whole build and the application's properties, so javac does not run
 * it.
 */
public final class CounterCheck {
    private static final int NAMED_WRITERS = 6;

    private final CallGraph graph;
    private final Declarations declarations;
    private final EpochSources sources;

    /** Takes the same arguments as {@link EpochSources}. */
    public CounterCheck(
            ProgramIndex module,
            Declarations declarations,
            Optional<String> leaseCounter,
            Map<String, String> mapperSql) {
        this.graph = CallGraph.of(module);
        this.declarations = declarations;
        this.sources = new EpochSources(graph, declarations, leaseCounter, mapperSql);
    }

    /** Whether a write compares epochs. A plain insert only stores one. */
    public static boolean compares(WriteSite site) {
        return !site.kind().equals("INSERT")
                && (site.status() == WriteSite.Status.FENCED
                        || Stream.of(Rule.UnfencedInsert, Rule.UnverifiableEpoch)
                                .anyMatch(rule -> rule.id().equals(site.note())));
    }

    /**
     * The result.
     *
     * @param workers the methods that take the claims under which the tables are written
     */
    public record Result(List<Finding> findings, List<ReportedEntryPoint> workers) {}

    /** Checks the tables of some writes that compare epochs. */
    public Result check(List<WriteSite> writes) {
        MemberRoles roles = new MemberRoles(graph.module());
        Map<Member, List<TableName>> marked = new LinkedHashMap<>();
        graph.module().files().stream()
                .filter(file -> file.text().contains("FencedWrite"))
                .sorted(Comparator.comparing(SourceFile::path))
                .flatMap(file -> graph.members(file).stream())
                .forEach(member -> roles.fencedWrite(member).ifPresent(tables -> marked.put(member, tables)));
        Map<String, List<WriteSite>> byTable = writes.stream().collect(Collectors.groupingBy(WriteSite::table));
        List<Finding> findings = new ArrayList<>();
        List<ReportedEntryPoint> workers = new ArrayList<>();
        for (FencedTable table : declarations.fenced()) {
            List<WriteSite> own = byTable.get(table.name().toString());
            if (own != null && table.hasEpochColumn()) {
                List<Member> writers = marked.entrySet().stream()
                        .filter(each -> each.getValue().isEmpty()
                                ? declarations.fenced().size() == 1 || contains(each.getKey(), own)
                                : each.getValue().stream().anyMatch(name -> declarations.isNamed(table.name(), name)))
                        .map(Map.Entry::getKey)
                        .toList();
                Set<Source> found = sources.above(writers);
                found.stream()
                        .map(each -> entryPoint(table, each.worker()))
                        .distinct()
                        .forEach(workers::add);
                if (!isSettled(table)) {
                    check(table, writers, found).ifPresent(findings::add);
                }
                withoutCounter(table).forEach(findings::add);
            }
        }
        return new Result(findings, workers);
    }

    private static ReportedEntryPoint entryPoint(FencedTable table, Member worker) {
        return new ReportedEntryPoint(
                table.name().toString(),
                KotlinLibrary.sourceName(worker.fullName()),
                "worker that takes a claim",
                ReportedEntryPoint.Status.FENCED,
                worker.in().file().path(),
                worker.method().span().start(),
                false);
    }

    /** The runtime refuses every token for rows that do not say whose epochs they hold. */
    private Stream<Finding> withoutCounter(FencedTable table) {
        return CounterSettings.of(graph)
                .rowsOf(table.name())
                .filter(rows -> rows.isBound() && rows.counter().isEmpty() && !rows.isOfOneJob())
                .filter(rows -> !Suppressions.cover(graph.annotations(rows.member()), Rule.IncomparableEpochs))
                .map(
                        rows -> Finding.of(
                                Rule.IncomparableEpochs,
                                new FileRange(
                                        rows.member().in().file().path(),
                                        rows.start().span().start(),
                                        rows.start().span().end()),
                                Optional.of(table.name().toString()),
                                "These rows of " + table.name()
                                        + " do not say which counter their epochs come from, so every use of them throws.",
                                Fix.of(
                                        "Add .sharedCounter(\"job_epoch\"), with the counter of the claims. If each row belongs to one job, add .ofOneJob() instead.")));
    }

    private boolean isSettled(FencedTable table) {
        return table.oneJobPerRow()
                || CounterSettings.of(graph).rowsOf(table.name()).anyMatch(CounterSettings.Chain::isOfOneJob);
    }

    private static boolean contains(Member member, List<WriteSite> writes) {
        return writes.stream()
                .anyMatch(site -> site.path().equals(member.in().file().path())
                        && member.method().span().contains(new Span(site.start(), site.start())));
    }

    private Optional<Finding> check(FencedTable table, List<Member> writers, Set<Source> found) {
        List<Counter> counters = found.stream().map(Source::counter).distinct().toList();
        if ((counters.stream().map(Counter::name).distinct().count() < 2
                        && counters.stream().noneMatch(Counter::isMany))
                || writers.stream()
                        .anyMatch(each -> Suppressions.cover(graph.annotations(each), Rule.IncomparableEpochs))) {
            return Optional.empty();
        }
        Member first = writers.get(0);
        Span at = first.method().annotations().stream()
                .filter(each -> each.is("FencedWrite"))
                .map(Annotation::span)
                .findFirst()
                .orElse(first.method().span());
        return Optional.of(Finding.of(
                Rule.IncomparableEpochs,
                new FileRange(first.in().file().path(), at.start(), at.end()),
                Optional.of(table.name().toString()),
                "The fenced table " + table.name()
                        + " is written with epochs of different counters, so a row can refuse a healthy job and accept a stale one: "
                        + describe(found) + ".",
                Fix.of(suitsTransaction(writers, found) ? changeFence(table) : shareCounter(counters))));
    }

    /** Whether several Spring jobs write the table on their own pool. One job with a key suits the predicate. */
    private boolean suitsTransaction(List<Member> writers, Set<Source> found) {
        FencedJobMethods jobs = new FencedJobMethods(graph);
        return found.stream().map(each -> each.counter().name()).distinct().count() > 1
                && found.stream().allMatch(each -> jobs.isJob(each.worker()))
                && writers.stream().allMatch(this::usesPoolOfJob);
    }

    /** The statement of a mapper or a repository runs on the pool of the object that is called. */
    private boolean usesPoolOfJob(Member writer) {
        PoolTracer pools = PoolTracer.of(graph);
        return writer.hasBody()
                ? graph.body(writer).syntax().calls().stream().allMatch(call -> pools.isOfJob(writer, call))
                : graph.callers(writer).stream().allMatch(site -> pools.isOfJob(site.caller(), site.call()));
    }

    private static String changeFence(FencedTable table) {
        return "Declare " + table.name() + " with fence = Fence.TRANSACTION, if that table is in the job's database."
                + " Then remove @FencedWrite, the epoch and its predicate from its writes."
                + " Jobs with different names then do not fence each other, so the last commit wins.";
    }

    private static String shareCounter(List<Counter> counters) {
        return "Take all epochs from one counter: "
                + counters.stream().map(Counter::advice).distinct().sorted().collect(Collectors.joining(", and "))
                + ". If the counter does not exist yet, generate the next migration, with fencing.guardMode=none"
                + " (--guard-mode none) unless you want guards."
                + "\nA row that a later job has written still refuses an earlier, healthy one.";
    }

    private static String describe(Set<Source> sources) {
        List<String> writers = sources.stream()
                .map(each -> Names.simple(each.worker().className()) + "."
                        + each.worker().method().name() + " uses "
                        + each.counter().name())
                .distinct()
                .sorted()
                .toList();
        return writers.stream().limit(NAMED_WRITERS).collect(Collectors.joining("; "))
                + (writers.size() > NAMED_WRITERS ? "; and " + (writers.size() - NAMED_WRITERS) + " more" : "");
    }
}
