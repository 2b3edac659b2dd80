package dev.fencing.java.reporting.fixes;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.FenceChoice;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.SetUpStep;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.HandOffs;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.JobDispatch;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.execution.SpringPresence;
import dev.fencing.java.jobs.paths.PoolTracer;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.declarations.TableDeclarations;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the tables for which a fenced transaction is the better fix: Spring jobs write them in their own database, and
 * no code has begun to use the epoch predicate. The predicate can break a job that loops, inserts or writes a row
 * twice.
 *
 * @param declaredSql gives the statements in a method's annotations or mapper file
 */
public record FenceAdvice(CallGraph graph, Declarations declarations, Function<Callee, List<ParsedSql>> declaredSql) {

    /** Offers the steps for each such table among some findings. */
    public void addTo(FenceChoice choice, List<Finding> findings) {
        Map<String, List<Finding>> byTable = findings.stream()
                .filter(FenceChoice::concerns)
                .collect(Collectors.groupingBy(each -> each.table().orElseThrow()));
        byTable.forEach((name, own) -> declarations
                .fenced(Names.table(name))
                .filter(table -> table.hasEpochColumn() && !hasFencedWrite(table))
                .flatMap(table -> Budget.separately(() -> steps(table, own)).orElse(Optional.empty()))
                .ifPresent(steps -> choice.offer(name, steps)));
    }

    /** An annotation without tables may be for any. Only the plugin knows all writes, and so can tell. */
    private boolean hasFencedWrite(FencedTable table) {
        return graph.inFilesWith("FencedWrite")
                .flatMap(each -> new MemberRoles(graph.module()).fencedWrite(each).stream())
                .anyMatch(tables -> tables.isEmpty()
                        ? BuildVisibility.of(graph.module()) != BuildVisibility.WHOLE_BUILD
                        : tables.stream().anyMatch(table.name()::matches));
    }

    private Optional<Fix> steps(FencedTable table, List<Finding> findings) {
        List<Code> statements = findings.stream()
                .flatMap(FenceAdvice::writes)
                .distinct()
                .flatMap(this::codeAt)
                .toList();
        // A statement with the predicate may only lack its annotation.
        if (statements.stream().anyMatch(each -> namesEpoch(each.member(), table))) {
            return Optional.empty();
        }
        List<Code> writes = statements.stream().flatMap(this::uses).toList();
        // A lease fences only its own database.
        if (!writes.stream().allMatch(this::usesPoolOfJob)) {
            return Optional.empty();
        }
        Set<Member> callers = Links.of(graph).above(writes.stream().map(Code::member), each -> !isSpringJob(each));
        if (callers.stream().noneMatch(this::isSpringJob) || callers.stream().anyMatch(this::hasOwnClaim)) {
            return Optional.empty();
        }
        Fix declare = Fix.shared("Declare " + declaration(table) + ", if that table is in the job's database."
                + " Its writes stay as they are.");
        return Optional.of(declare.then(lease(callers)));
    }

    private String declaration(FencedTable table) {
        String name = table.name().toString();
        return TableDeclarations.in(graph.module()).fenced(table.name()).isPresent()
                ? "@FencedTable(value = \"" + name + "\", fence = Fence.TRANSACTION, requestsMayWrite = true)"
                : name + " with Fence.TRANSACTION (as an option, " + name + ":-:TRANSACTION:requestsMayWrite)";
    }

    /** Names only one job, because each needs its own explanation. The others are left to the next check. */
    private Fix lease(Set<Member> callers) {
        JobAdvice advice = new JobAdvice(graph);
        return callers.stream()
                .filter(job ->
                        isSpringJob(job) && !new FencedJobMethods(graph).isJob(job) && takesAnnotation(job, callers))
                .min(Comparator.comparing(Member::sourceName))
                .map(job -> Fix.shared(advice.annotate(job, advice.workOf(job)))
                        .needing(advice.setUp(SetUpStep.LEASE_TABLE)))
                .orElse(Fix.NONE);
    }

    /** Under the new fence, the check follows the paths, and finds the right method in the harder cases too. */
    private boolean takesAnnotation(Member job, Set<Member> callers) {
        boolean dispatches = Links.of(graph).from(job).stream()
                .anyMatch(link -> callers.contains(link.callee())
                        && new JobDispatch(graph).runsJob(job, job, link.call(), link.callee()));
        // A listener that hands its work over needs no lease, but its task does.
        boolean handsOver = !new JobAdvice(graph).isTimer(job) && new HandOffs(graph).startsWork(job);
        // Only the paths show which lock covers a write, and so which name it needs.
        boolean mayBeLocked = LeaseNames.of(graph).locks().areTakenInCode();
        return !dispatches && !handsOver && !mayBeLocked && new FencedJobMethods(graph).canBeProxied(job);
    }

    private boolean isSpringJob(Member member) {
        return new FencedJobMethods(graph).isJob(member)
                || (!SpringPresence.of(graph).isAbsent(member)
                        && JobCode.of(graph.module())
                                .calledAs(member)
                                .filter(kind -> kind != JobCode.Kind.STEP)
                                .isPresent());
    }

    /** The worker of a queue needs no lease for its whole method. */
    private boolean hasOwnClaim(Member member) {
        return !new FencedJobMethods(graph).isJob(member)
                && graph.body(member).syntax().calls().stream()
                        .anyMatch(call -> JobCode.of(graph.module()).holdsClaimAt(member, call));
    }

    private boolean namesEpoch(Member member, FencedTable table) {
        BodySyntax syntax = graph.body(member).syntax();
        Stream<String> strings =
                syntax.nodes(Expression.Text.class).map(each -> each.text().text());
        Stream<String> declared = member.hasBody()
                ? Stream.empty()
                : declaredSql.apply(graph.module().methods().callee(member)).stream()
                        .map(each -> each.text().text());
        Stream<String> names =
                syntax.expressions().stream().flatMap(each -> Stream.of(Trees.nameOf(each), Trees.methodOf(each)));
        // An entity's attribute has the column's name in camel case.
        Pattern epoch =
                Pattern.compile(Pattern.quote(table.epochColumn()).replace("_", "\\E_?\\Q"), Pattern.CASE_INSENSITIVE);
        return Stream.of(strings, declared, names).flatMap(each -> each).anyMatch(epoch.asPredicate());
    }

    private boolean usesPoolOfJob(Code write) {
        BodySyntax syntax = graph.body(write.member()).syntax();
        return syntax.calls().stream()
                .filter(call ->
                        syntax.ingredients(call).anyMatch(each -> each.span().contains(write.at())))
                .allMatch(call -> PoolTracer.of(graph).isOfJob(write.member(), call));
    }

    /** The statement of a constant, a mapper or a repository runs where it is used. */
    private Stream<Code> uses(Code code) {
        Member member = code.member();
        if (member.field().isPresent()) {
            return new Usages(graph.module())
                    .accesses(new KnownField(member.in(), member.field().get()))
                    .map(use -> new Code(use.member(), use.at().span()));
        }
        return member.hasBody()
                ? Stream.of(code)
                : Links.of(graph).to(member).stream()
                        .map(link -> new Code(link.caller(), link.call().span()));
    }

    private Stream<Code> codeAt(Finding place) {
        Span at = new Span(place.start(), place.start());
        return graph.module().files().stream()
                .filter(file -> file.path().equals(place.path()))
                .flatMap(file -> graph.positions(file).innermost(at).stream())
                .map(member -> new Code(member, at));
    }

    /** Returns the places in the sources at which the paths of a finding end. */
    private static Stream<Finding> writes(Finding finding) {
        Stream<List<CallPaths.Place>> paths = finding.evidence().paths().isPresent()
                ? finding.evidence().paths().get().writes().stream().map(CallPaths.Write::calls)
                : finding.identity().code().flatMap(CodeSummary::jobs).orElse(List.of()).stream()
                        .map(CallPaths.Entry::calls);
        return paths.map(calls -> calls.get(calls.size() - 1).at());
    }

    private record Code(Member member, Span at) {}
}
