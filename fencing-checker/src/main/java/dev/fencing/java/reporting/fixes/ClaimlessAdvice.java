package dev.fencing.java.reporting.fixes;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.evaluation.EpochResults;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.libraries.Deliveries;
import dev.fencing.java.libraries.JavaTime;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Replaces the advice to pass or mark an epoch in code that has no claim. Marking a Kafka offset as
 * {@code @FencingEpoch} would pass the check, and the stored number would then lock real jobs out of the row.
 */
final class ClaimlessAdvice {

    private static final Set<Rule> OF_STATEMENTS =
            Set.of(Rule.UnfencedWrite, Rule.MissingEpochPredicate, Rule.EpochNotAdvanced);

    private final CallGraph graph;
    private final Declarations declarations;
    private final ComparedEpochs epochs;
    private final Predicate<Member> runsClaim;

    ClaimlessAdvice(CallGraph graph, Declarations declarations, ComparedEpochs epochs, Predicate<Member> runsClaim) {
        this.graph = graph;
        this.declarations = declarations;
        this.epochs = epochs;
        this.runsClaim = runsClaim;
    }

    /** Returns a finding in a member with that advice, if it applies. */
    Optional<Finding> apply(Finding finding, Member member) {
        Optional<FencedTable> table = finding.table()
                .flatMap(name -> declarations.fenced(Names.table(name)))
                .filter(FencedTable::hasEpochColumn);
        if (table.isPresent()
                && OF_STATEMENTS.contains(finding.rule())
                && finding.evidence().paths().isEmpty()
                && new FencedJobMethods(graph).isOfMigration(member)) {
            return Optional.of(finding.saying(finding.message(), MigrationAdvice.allow(member, table.get()))
                    .fixedBy(FixKind.ALLOW_WRITE));
        }
        boolean isOfPredicate = finding.table().isEmpty()
                ? declarations.fenced().stream().anyMatch(FencedTable::hasEpochColumn)
                : table.isPresent();
        if (!isOfPredicate || finding.fixKind() != FixKind.TAKE_EPOCH) {
            return Optional.empty();
        }
        if (finding.rule() == Rule.EpochNotFromClaim) {
            return sourceOfEpoch(finding, member)
                    .map(fix -> finding.saying(finding.message(), fix).fixedBy(FixKind.GET_CLAIM));
        } else if (finding.rule() == Rule.UnfencedWrite
                && table.isPresent()
                && !epochs.in(member).isEmpty()) {
            return sourceOfEpoch(finding, member)
                    .map(fix -> finding.saying(finding.message(), finding.fix().then(fix))
                            .fixedBy(FixKind.GET_CLAIM));
        }
        return Optional.empty();
    }

    private Optional<Fix> sourceOfEpoch(Finding finding, Member member) {
        Set<Member> callers = Links.of(graph).above(Stream.of(member));
        JobCode jobs = JobCode.of(graph.module());
        FencedJobMethods fenced = new FencedJobMethods(graph);
        List<Mention> origins = origins(epochs.at(finding, member));
        if (fenced.isJob(member)
                || (callers.stream().anyMatch(fenced::isJob) && origins.stream().anyMatch(this::isPosition))) {
            return Optional.of(Fix.of("Pass the epoch of the job's lease: " + JobAdvice.CURRENT_EPOCH + "."));
        }
        Set<Member> reached = Links.of(graph).below(callers);
        boolean hasClaim = reached.stream().anyMatch(new EpochResults(graph.module())::isClaimMethod)
                || callers.stream().anyMatch(fenced::isJob);
        if (hasClaim) {
            return Optional.empty();
        }
        Optional<Member> unmarked = declarations.claims().isEmpty()
                ? Optional.empty()
                : reached.stream().filter(runsClaim).findFirst();
        if (unmarked.isPresent()) {
            return Optional.of(Fix.of((callers.contains(unmarked.get())
                            ? "Move the claim into a method"
                            : "Annotate " + unmarked.get().sourceName())
                    + " with @ClaimStatement, and pass the epoch that it returns."
                    + epochs.marks(epochs.at(finding, member))
                            .map(marks -> " Also " + marks)
                            .orElse("")));
        }
        // Other code may claim the job, and hand its epoch over in a message or a queue.
        boolean mayBeHandedOver = graph.module().hasClaims() && origins.stream().noneMatch(this::isPosition);
        List<Member> starts = callers.stream()
                .filter(each -> jobs.calledAs(each)
                        .filter(Set.of(JobCode.Kind.LISTENER, JobCode.Kind.SCHEDULED)::contains)
                        .isPresent())
                .toList();
        if (mayBeHandedOver || starts.isEmpty() || callers.stream().anyMatch(this::usesRuntime)) {
            return Optional.empty();
        }
        // The lease of a timer does not reach the thread of an asynchronous method.
        Member start = callers.stream()
                .filter(new PathMessages(graph)::isAsynchronous)
                .min(Comparator.comparing(Member::sourceName))
                .orElse(starts.get(0));
        // Declaring a clock, a constant or a message's position would only hide the mistake.
        boolean mayBeToken = origins.stream().anyMatch(each -> each.at() instanceof Expression.Call)
                && origins.stream()
                        .noneMatch(each -> isPosition(each) || JavaTime.readsClock(Trees.methodOf(each.at())));
        Fix ownLock = Fix.of("A token from a lock of your own needs externalArbiter instead; see 'explain own-lock'.");
        return Optional.of(new JobAdvice(graph).takeLease(start).then(mayBeToken ? ownLock : Fix.NONE));
    }

    private boolean usesRuntime(Member member) {
        return new MemberRoles(graph.module()).takesEpoch(member)
                || graph.body(member).callsRuntime();
    }

    /** Returns what some values are made of, in their method and in its callers. */
    private List<Mention> origins(List<EpochOperands.Operand> values) {
        List<Mention> first = values.stream()
                .flatMap(each -> each instanceof EpochOperands.InBody value
                        ? Stream.of(value.at())
                        : each instanceof EpochOperands.OfMethod parameter
                                ? graph.arguments(parameter.method(), parameter.position())
                                : Stream.empty())
                .toList();
        return List.copyOf(Worklist.closure(
                first,
                value -> graph.parameter(value) >= 0
                        ? graph.arguments(value.member(), graph.parameter(value))
                        : graph.body(value.member())
                                .syntax()
                                .ingredients(value.at())
                                .map(each -> new Mention(value.member(), each))));
    }

    private boolean isPosition(Mention value) {
        if (value.at() instanceof Expression.Call call) {
            return Deliveries.isPosition(call.name())
                    && !graph.isApplication(graph.body(value.member()).owner(call));
        }
        int parameter = graph.parameter(value);
        return parameter >= 0
                && value.member().method().parameters().get(parameter).annotations().stream()
                        .flatMap(header -> header.values().values().stream())
                        .anyMatch(name -> Deliveries.isPosition(
                                name instanceof Expression.Text text
                                        ? text.text().text()
                                        : Trees.nameOf(name)));
    }
}
