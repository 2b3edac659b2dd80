package dev.fencing.java.claims.fixes;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.Causality;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.reporting.fixes.ComparedEpochs;
import dev.fencing.java.reporting.fixes.EpochAdvice;
import dev.fencing.java.reporting.fixes.Initiators;
import dev.fencing.java.reporting.fixes.PathMessages;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.proof.claim.ClaimOutput;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sqlrules.check.StatementRole;
import dev.fencing.sqlrules.message.CallerFixes;
import dev.fencing.sqlrules.message.ClaimMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Completes the fix of a finding with what the code of the claims and their workers shows. */
public final class ClaimAdvice implements EpochAdvice.OfClaims {

    private static final Set<Rule> NEED_CHECK =
            Set.of(Rule.UnfencedWrite, Rule.UnfencedInsert, Rule.UnfencedAcknowledgement);

    private final CallGraph graph;
    private final Declarations declarations;
    private final TransactionModel transactions;
    private final WorkerFacts facts;
    private final ComparedEpochs epochs;

    public ClaimAdvice(WorkerFacts facts, Declarations declarations) {
        this.graph = facts.graph();
        this.declarations = declarations;
        this.transactions = facts.transactions();
        this.facts = facts;
        this.epochs = facts.epochs();
    }

    @Override
    public boolean runsClaim(Member member) {
        return transactions.statementsIn(member).stream().anyMatch(StatementRole::grantsClaim);
    }

    @Override
    public Finding linked(Finding finding, Finding fitted, Member member) {
        Causality links = new CausalLinks(facts, declarations).of(finding, member);
        List<String> unmarked = fitted.fix().subject();
        if (fitted.fixKind() == FixKind.MARK_EPOCH
                && !unmarked.isEmpty()
                && claimTable(fitted).isPresent()
                && !transactions.claims(member)) {
            links = links.sharing(List.of(Causality.Kind.MARKS.of(fitted.rule().id() + unmarked)));
        }
        return fitted.depending(links);
    }

    @Override
    public Finding fitted(Finding finding, Member member) {
        Optional<FencedTable> table = finding.table().flatMap(name -> declarations.fenced(Names.table(name)));
        if (finding.rule() == Rule.EpochNotFromClaim && isArgumentOfReaper(finding, member)) {
            return finding.advising(
                    "This scheduled code claims no job. If it is a reaper, pass the epoch from its query for expired jobs, and do not read it again. A worker must pass the result of its claim.");
        } else if (finding.rule() == Rule.EpochNotFromClaim && finding.fixKind() == FixKind.TAKE_EPOCH) {
            return ofEpoch(finding, member);

        } else if (finding.fixKind().stopsJob() && !declarations.claims().isEmpty()) {
            return ofRejection(finding, member);
        } else if (!NEED_CHECK.contains(finding.rule())
                || declarations.claims().isEmpty()
                || facts.isOfOperator(member)) {
            return forCallers(finding, member);
        }
        List<String> steps = new ArrayList<>();
        table.ifPresent(written -> transactions.inTransactionOf(member).stream()
                .filter(each -> transactions.checksInOwnWrite(each, written.name())
                        && new MemberRoles(graph.module()).fencedWrite(each).isEmpty())
                .forEach(each -> steps.add(EpochAdvice.annotate(each, written)
                        + ", because only then does the claim check inside its statement count.")));
        // No mark mends a statement whose SQL is at fault.
        boolean isFaultOfSql = finding.fixKind() == FixKind.MEND_CHECK
                && !finding.evidence().causality().needs().isEmpty();
        Optional<Fix> marks = isFaultOfSql ? Optional.empty() : facts.missingMarks(member);
        marks.map(Fix::text).ifPresent(steps::add);
        if (!steps.isEmpty()) {
            List<String> unmarked = marks.map(Fix::subject).orElse(List.of());
            return finding.withFix(
                    FixKind.MARK_EPOCH, Fix.of(String.join("\n", steps)).about(unmarked));
        }
        if (finding.fixKind() == FixKind.OBEY_CHECK && checksByCounting(member)) {
            return finding.advising(
                    finding.remedy().orElse("") + " A COUNT always returns a row, so test that its value is not 0.");
        }
        return finding.fixKind() == FixKind.ADD_CHECK ? withCheck(finding, member) : forCallers(finding, member);
    }

    /** Beside a table with an epoch column, the scheduled method may lack a lease instead. */
    private boolean isArgumentOfReaper(Finding finding, Member member) {
        return finding.table().isEmpty()
                && declarations.fenced().stream().noneMatch(FencedTable::hasEpochColumn)
                && facts.isOfReaper(member)
                && (finding.fixKind() != FixKind.TAKE_EPOCH
                        || epochs.marks(epochs.at(finding, member)).isEmpty());
    }

    private Finding ofEpoch(Finding finding, Member member) {
        Optional<ClaimTable> jobs = claimTable(finding);
        if (jobs.isPresent() && JobCode.isNonJobWriter(member)) {
            return finding.saying(
                    finding.message(),
                    facts.isOfWorker(member)
                            ? "A worker calls this too. Give it a copy without @NonJobWriter, which binds the epoch of its claim. Here, remove the comparison of "
                                    + jobs.get().epochColumn() + "."
                            : "A @NonJobWriter has no claim, so remove its comparison of "
                                    + jobs.get().epochColumn()
                                    + ". If it must notice other changes, compare a version column instead.");
        } else if (jobs.isPresent() && transactions.claims(member)) {
            return finding.saying(
                            finding.message(),
                            "If this is the claim, let it take only a free job, and store the held status or a new lease.")
                    .fixedBy(FixKind.MARK_EPOCH);
        }
        Optional<Fix> marks = epochs.marks(epochs.at(finding, member));
        if (marks.isPresent()) {
            String test = jobs.isPresent() && facts.dropsCount(finding, member)
                    ? " " + facts.afterRejection(finding, member)
                    : "";
            return EpochAdvice.askingForMarks(finding, marks.get(), test);
        }
        Optional<String> claim = claimWithoutEpoch(member);
        if (claim.isPresent()) {
            String text = claim.get()
                    + " does not return the epoch. Wrap it in a @Transactional @ClaimStatement method that tests its count, reads the job again by its key, and returns that. Pass on that result.";
            return finding.advising(Fix.of(text).about(List.of(claim.get()))).fixedBy(FixKind.MARK_EPOCH);
        }
        return jobs.isEmpty()
                ? finding
                : finding.advising(finding.fix().text() + " " + facts.afterRejection(finding, member));
    }

    /**
     * A {@code return} would commit the earlier writes of a transaction. In a batch, it would abandon the other jobs.
     */
    private Finding ofRejection(Finding finding, Member member) {
        if (facts.isInLoopOverJobs(member, new Span(finding.start(), finding.end()))) {
            return finding.advising(
                    "When the write is rejected, skip the rest of this job, and continue with the next one.");
        }
        if (finding.rule() == Rule.FencedResultIgnored
                && facts.beginsAround(member, new Span(finding.start(), finding.end()))) {
            return finding.advising(
                    "Test it before the other work of this transaction, and skip that work if no row was written.");
        }
        boolean isUnused = finding.fixKind() == FixKind.TEST_RESULT;
        // A @FencedWrite method leaves the test to its callers.
        return isUnused && new MemberRoles(graph.module()).fencedWrite(member).isEmpty()
                ? finding.advising(ofUnusedResult(finding, member))
                : finding;
    }

    /** Returning the result would only move the finding to the caller, and a task cannot return it at all. */
    private String ofUnusedResult(Finding finding, Member member) {
        Links links = transactions.links();
        boolean isInTask = links.from(member).stream()
                .anyMatch(link -> link.call().span().end() == finding.end()
                        && link.places().contains(Placement.ELSEWHERE));
        return "Test it, and stop the job if no row was written."
                + (isInTask
                        ? " A task beside the worker can set a flag that the worker reads."
                        : links.to(member).stream()
                                .findFirst()
                                .map(link -> " Return that outcome, and test it in "
                                        + link.caller().sourceName() + " too.")
                                .orElse(""));
    }

    private boolean checksByCounting(Member member) {
        return facts.around(member).stream()
                .flatMap(each -> transactions.statementsIn(each).stream())
                .anyMatch(role -> role.check().isPresent() && role.output() == ClaimOutput.ROW_WITH_COUNT);
    }

    private boolean usesWrapper(Member member) {
        return facts.around(member).stream()
                .filter(Member::hasBody)
                .map(graph::body)
                .anyMatch(body -> body.syntax().calls().stream()
                        .anyMatch(call ->
                                LibraryTypes.isConditionWrapper(body.type(call).name())));
    }

    private Finding withCheck(Finding finding, Member member) {
        if (facts.isOfReaper(member) && facts.around(member).stream().noneMatch(facts::hasEpoch)) {
            return finding.advising(
                    "The scheduled method that runs this claims no job. If it is no worker, and a late run does no harm, give that method "
                            + PathMessages.language(member).nonJobWriter(tablesOf(finding)) + ".");
        }
        boolean hasTransaction = facts.mayBeInTransaction(member)
                || facts.around(member).stream().anyMatch(facts::begins);
        String check = facts.comparing(member)
                .map(
                        method -> "The comparison in " + method.sourceName()
                                + " does not count here. Move it into the condition of an UPDATE of the job's row, and write only after that has found the row.")
                .orElse(usualCheck(finding));
        return finding.advising(finding.fix()
                .withUsual(check
                        + (usesWrapper(member) ? " Use a mapper's SQL, not a query wrapper." : "")
                        + (hasTransaction ? "" : " Do both in one transaction.")
                        + (facts.around(member).stream().anyMatch(facts::hasEpoch)
                                ? ""
                                : " Pass the epoch in a parameter with @FencingEpoch.")));
    }

    private String usualCheck(Finding finding) {
        return declarations.claims().stream().anyMatch(ClaimTable::hasStatus)
                ? finding.fix().usual().text()
                : "First update the job's row, or select it FOR UPDATE, by its key and the claim's epoch or ticket. Skip this write if that finds no row.";
    }

    /** A call has one finding for all the tables that it writes. */
    private static List<String> tablesOf(Finding finding) {
        Stream<String> reached = finding.evidence().paths().stream()
                .flatMap(each -> each.writes().stream())
                .map(CallPaths.Write::table);
        return Stream.concat(Stream.of(finding.table().orElse("…")), reached)
                .distinct()
                .toList();
    }

    private Optional<ClaimTable> claimTable(Finding finding) {
        return finding.table().flatMap(name -> declarations.claim(Names.table(name)));
    }

    /** A job that was selected before such a claim has the old epoch, and the claim returns no other. */
    private Optional<String> claimWithoutEpoch(Member member) {
        List<Member> claims = facts.claimsBefore(member);
        boolean lacksEpoch =
                !EpochTypes.of(graph.module()).hasTickets() && claims.stream().allMatch(EpochTypes::returnsAtMostCount);
        return lacksEpoch ? claims.stream().findFirst().map(Member::sourceName) : Optional.empty();
    }

    private Finding forCallers(Finding finding, Member member) {
        Optional<ClaimTable> table = claimTable(finding);
        if (table.isPresent()
                && Set.of(FixKind.CLAIM, FixKind.END_CLAIM).contains(finding.fixKind())
                && graph.module().hasClaims()
                && facts.isOfOperator(member)) {
            return finding.saying(
                    finding.message(),
                    ClaimMessages.withoutGrant(table.get(), Wording.PLAIN).text(PathMessages.language(member)));
        }
        if (table.isPresent() && finding.fixKind() == FixKind.END_CLAIM) {
            return finding.advising(
                    "If it is no claim, let its condition always require the held status and the claim's "
                            + table.get().epochColumn()
                            + ". Give code without a claim a statement of its own, with a constant status.");
        }
        Optional<CallerFixes> both = CallerFixes.of(finding);
        if (both.isEmpty()) {
            return finding;
        } else if (!facts.isOfWorker(member)) {
            return facts.withoutClaim(finding, member)
                    .map(fix -> finding.saying(finding.message(), fix))
                    .orElseGet(() -> finding.advising(both.get().ofAnyCaller()));
        } else if (finding.fixKind() != FixKind.DEPENDS_ON_CALLER) {
            return finding.advising(both.get().ofWorker());
        }
        String value = table.filter(ClaimTable::hasTicket).isPresent() ? "ticket" : "epoch";
        return finding.advising(both.get().ofWorker() + "\n-- "
                + (facts.hasEpoch(member)
                        ? "Bind the claim's " + value + ". "
                        : claimWithoutEpoch(member)
                                        .map(claim -> "Let " + claim + " return the new epoch. ")
                                        .orElse("") + "Pass the claim's " + value + " to " + member.sourceName()
                                + ", in a parameter with @FencingEpoch. ")
                + facts.afterRejection(finding, member)
                + (Initiators.of(graph).of(member).contains(Initiators.Kind.REQUEST)
                        ? "\n-- Web requests run it too, and have no claim. Give them a copy, in a method with "
                                + both.get().ofOperator()
                        : Initiators.of(graph)
                                        .of(member)
                                        .containsAll(Set.of(Initiators.Kind.WORKER, Initiators.Kind.OTHER))
                                ? "\n-- Give callers without a claim a copy that requires a free job."
                                : ""));
    }
}
