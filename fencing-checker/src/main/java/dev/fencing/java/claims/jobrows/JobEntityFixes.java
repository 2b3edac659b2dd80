package dev.fencing.java.claims.jobrows;

import dev.fencing.finding.Causality;
import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.java.claims.fixes.CausalLinks;
import dev.fencing.java.claims.fixes.WorkerFacts;
import dev.fencing.java.claims.methods.OldRows;
import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.model.Interruptions;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.counters.SharedCounters;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.fixes.PathMessages;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sqlrules.message.CallerFixes;
import dev.fencing.sqlrules.message.ClaimMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the finding for a method that changes a job's entity, in the terms of Java, and for whoever runs the method.
 */
final class JobEntityFixes {

    private final JobEntityWrite write;
    private final Declarations declarations;
    private final WorkerFacts facts;
    private final Interruptions interruptions;
    private final Member member;
    private final ClaimTable table;

    JobEntityFixes(JobEntityWrite write, WorkerFacts facts, Declarations declarations) {
        this.write = write;
        this.declarations = declarations;
        this.facts = facts;
        this.interruptions = new Interruptions(facts.transactions());
        this.member = write.member();
        this.table = write.table();
    }

    /** Reports a write that selects its row by the key alone. */
    Finding ofUnchecked() {
        return finding(
                subject()
                        + (write.claims()
                                ? " without requiring the row to be free."
                                : " without comparing " + write.epoch() + " with the claim's " + value() + "."),
                enqueuing().orElseGet(this::query),
                FixKind.OTHER);
    }

    /** Reports the step that is missing between the lock and the commit. */
    Finding of(Gap found) {
        Gap gap = interruptions.explain(found, write.at());
        String message = subject() + ", but " + gap.problem() + ".";
        Optional<String> enqueuing = enqueuing();
        if (enqueuing.isPresent()) {
            return finding(message, enqueuing.get(), FixKind.OTHER);
        } else if (gap.asksForLock()) {
            // No lock can be put on the query inside deleteById or deleteAll.
            return write.deletesWithoutEntity() ? ofUnchecked() : ofUnlocked(message, gap);
        } else if (gap.equals(Gap.UNKNOWN_ENTITY) && facts.lacksTransaction(member)) {
            return finding(
                    message, GapKind.LOCK_WITHOUT_TRANSACTION.of(write.at()).fix(), FixKind.OTHER);
        } else if (found.equals(Gap.LOCK_LOST) || (gap.asksForQuery() && !write.isLoadedByRequest())) {
            // A catch clause that locks the job again finds the entity that its try block has loaded.
            return finding(
                    message,
                    uncaught(each -> Gap.caught(each.at(), each.isInLoop()).fix())
                            .orElse(gap.fix()),
                    FixKind.OTHER);
        }
        return finding(message, gap.lowersEpoch() && !write.claims() ? ownColumn() : gap.fix(), FixKind.OTHER);
    }

    /**
     * Reports the error in the statement that a locked entity amounts to. The hint says why a test is not in that
     * statement.
     */
    Finding of(Finding statement, Optional<Gap> hint) {
        // javac takes a wrong worker for one that is out of its view.
        boolean blamesWorker = statement.faultKind() == FaultKind.UNSEEN_WORKER;
        FixKind kind = blamesWorker ? FixKind.MEND_WORKER : statement.fixKind();
        if (hint.isPresent()) {
            return facts.missingMarks(member)
                    .map(marks -> finding(subject() + ", but " + hint.get().problem() + ".", marks, FixKind.MARK_EPOCH))
                    .orElseGet(() -> of(hint.get()));
        }
        Finding found = finding(
                statement.message(),
                Fix.of(afterLock(statement)).about(statement.fix().subject()),
                kind);
        // Several methods may rely on one helper that compares wrongly.
        List<Causality.Prerequisite> shared = CausalLinks.about(
                        Causality.Kind.COMPARISON,
                        facts.comparing(member).filter(any -> kind == FixKind.DEPENDS_ON_CALLER).stream())
                .toList();
        return found.depending(found.evidence().causality().sharing(shared))
                .ofKind(blamesWorker ? FaultKind.OTHER_STATEMENT : statement.faultKind());
    }

    /** Reports a delete that would be correct if the worker were. */
    Finding besideWrongWorker() {
        Finding alone = ofUnchecked();
        return finding(alone.message(), alone.remedy().orElse(""), FixKind.MEND_OTHERS)
                .ofKind(FaultKind.OTHER_STATEMENT);
    }

    private String afterLock(Finding statement) {
        FixKind kind = statement.fixKind();
        if (kind == FixKind.MARK_CLAIM) {
            return "Annotate " + member.sourceName() + " with @ClaimStatement.";
        } else if (kind == FixKind.CLAIM && write.claims()) {
            return write.changesEpoch()
                    ? "Let the locking query select only free jobs, and change " + write.epoch()
                            + " on every path that claims one."
                    : newEpoch();
        } else if (kind == FixKind.CLAIM && facts.isOfOperator(member)) {
            return ClaimMessages.withoutGrant(table, Wording.PLAIN).text(PathMessages.language(member));
        } else if (!kind.dependsOnCaller() && (kind != FixKind.CLAIM || !facts.isOfWorker(member))) {
            return statement.remedy().orElse("");
        }
        return facts.withoutClaim(statement, member)
                .or(() -> CallerFixes.of(statement)
                        .map(CallerFixes::ofWorker)
                        .or(statement::remedy)
                        .filter(any -> kind != FixKind.DEPENDS_ON_CALLER && write.sweeps()))
                .or(this::comparison)
                .orElseGet(() -> "The test in "
                        + facts.comparing(member).orElse(member).sourceName()
                        + " does not always stop a stale worker. Skip the job whenever " + write.epoch()
                        + " differs from the claim's " + value() + ".");
    }

    private Finding ofUnlocked(String message, Gap gap) {
        Optional<Member> ignored = write.ignoredCheck();
        if (ignored.isPresent()) {
            return finding(
                    message, "Go on only if " + ignored.get().sourceName() + " has found the job.", FixKind.OTHER);
        } else if (facts.isOfWorker(member) && !write.claims() && write.isLoadedByRequest()) {
            return finding(
                    message,
                    "A lock would not refresh a job that the web request has loaded. " + query() + passing(),
                    FixKind.OTHER);
        } else if (write.isNeverSaved()) {
            return finding(
                    message,
                    "Nothing is known to save this change. Keep the value outside the entity. To store it instead, lock the job in a @Transactional method that another bean calls.",
                    FixKind.OTHER);
        }
        Optional<Member> finder = write.ownFinder();
        List<String> rest = Stream.of(
                        Stream.of("Do that in a @Transactional method that another bean calls.")
                                .filter(any -> facts.lacksTransaction(member)),
                        uncaught(each -> "Move the " + (each.isInLoop() ? "loop with the " : "") + "catch at "
                                        + each.at().describe() + " to a bean without a transaction.")
                                .stream(),
                        besidesLock().stream())
                .flatMap(each -> each)
                .toList();
        Finding found = finding(
                message,
                Stream.concat(Stream.of(finder.map(JobEntityFixes::lock).orElse(gap.fix())), rest.stream())
                                .collect(Collectors.joining(" "))
                        + (rest.isEmpty() && write.hasVersion()
                                ? " If @Version makes this write safe, "
                                        + ClaimMessages.allowance(table, Wording.PLAIN)
                                                .text(PathMessages.language(member))
                                : ""),
                FixKind.OTHER);
        // One annotation mends every method that lacks nothing else.
        List<Causality.Prerequisite> shared =
                CausalLinks.about(Causality.Kind.LOCK, finder.stream()).toList();
        return found.depending(found.evidence()
                .causality()
                .breaking(shared.stream().filter(any -> !facts.isOfOperator(member)))
                .needing(shared.stream().filter(any -> rest.isEmpty())));
    }

    /** A reaper locks all its jobs before its loop, which therefore has to stay in the transaction. */
    private Optional<String> uncaught(Function<Interruptions.Handler, String> usual) {
        return interruptions
                .around(write.at())
                .map(each -> each.isInLoop() && (write.sweeps() || write.claims())
                        ? "Move the database calls that follow the lock, such as save, out of the try block."
                        : usual.apply(each));
    }

    /** Returns the step that the next check would ask for, once the job is locked. */
    private Optional<String> besidesLock() {
        if (write.claims()) {
            return write.changesEpoch() ? Optional.empty() : Optional.of(newEpoch());
        } else if (facts.isOfOperator(member)) {
            return annotation();
        } else if (!write.sweeps()) {
            return comparison().filter(any -> !facts.isOfReaper(member));
        } else if (!table.hasStatus() && ManagedEntities.deletes(write.kind())) {
            return Optional.of("Unless that query requires a free or expired lease, annotate this method with "
                    + nonJobWriter() + ".");
        } else if (table.hasStatus() && !write.assigns(table.statusColumn())) {
            return write.assigns(table.leaseColumn())
                    ? Optional.of("If it only renews the leases of this process, also "
                            + ClaimMessages.allowance(table, Wording.PLAIN).text(PathMessages.language(member)))
                    : Optional.empty();
        }
        return Optional.of("If it also ends jobs whose lease still runs, " + ending()
                        + ", and annotate this method with " + nonJobWriter() + "."
                        + (facts.isOfWorker(member) ? " Then call it only from a timer that claims nothing." : ""))
                .filter(any -> write.ownFinder().filter(write::mentionsLease).isEmpty());
    }

    private String ending() {
        return table.hasTicket() ? "set " + write.epoch() + " to null" : "add 1 to " + write.epoch();
    }

    private static String lock(Member finder) {
        boolean isSql = finder.method().annotations().stream()
                .anyMatch(each -> each.is("NativeQuery")
                        || each.value("nativeQuery")
                                .filter(value -> Trees.isLiteral(value, "true"))
                                .isPresent());
        return (isSql ? "Add FOR UPDATE to the query of " : "Put @Lock(LockModeType.PESSIMISTIC_WRITE) on ")
                + finder.sourceName() + ".";
    }

    /** Returns what a worker's comparison lacks, if anything. */
    private Optional<String> comparison() {
        if (facts.comparing(member).isPresent()) {
            return facts.missingMarks(member)
                    .filter(any -> facts.around(member).stream().noneMatch(facts::hasEpoch))
                    .map(Fix::text);
        }
        return Optional.of("After the lock, go on only if " + write.epoch() + " equals the claim's " + value()
                + (table.hasStatus()
                        ? " and " + write.attribute(table.statusColumn()) + " is "
                                + String.join(" or ", table.claimedStatuses())
                        : "")
                + "."
                + passing()
                + (facts.isOfWorker(member) ? "" : "\nAn operator needs " + nonJobWriter() + " instead."));
    }

    private String passing() {
        return facts.around(member).stream().anyMatch(facts::hasEpoch)
                ? ""
                : " Pass that " + value() + " in a parameter with @FencingEpoch.";
    }

    private Optional<String> annotation() {
        boolean isPresent = new MemberRoles(write.graph().module())
                .nonJobTables(member).keySet().stream().anyMatch(table.name()::matches);
        List<String> steps = new ArrayList<>();
        if (!isPresent) {
            steps.add(facts.annotate(member) + nonJobWriter() + ".");
        }
        // A declared writer may rely on the worker's test of the status.
        boolean endsClaim = table.hasStatus()
                ? !isPresent && write.assigns(table.statusColumn())
                : write.assigns(table.leaseColumn());
        if (endsClaim && !write.changesEpoch()) {
            steps.add("To stop a running worker, also " + ending() + ".");
        }
        return steps.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", steps));
    }

    private String newEpoch() {
        boolean isMapped = write.mapped().stream()
                .allMatch(each -> write.graph()
                        .module()
                        .field(each.className(), write.epoch())
                        .isPresent());
        return "After the lock, " + (table.hasTicket() ? "store a new random UUID in " : "add 1 to ") + write.epoch()
                + "." + (isMapped ? "" : " First add that attribute to " + write.entity() + ".");
    }

    private Optional<String> enqueuing() {
        if (!write.savesNewObject()) {
            return Optional.empty();
        }
        return Optional.of("Enqueue the job with EntityManager.persist or an INSERT, because " + write.kind()
                + " overwrites a job that has the same key.");
    }

    private String query() {
        String next = SharedCounters.in(write.graph().module(), declarations)
                .nextValues()
                .getOrDefault(table.epochColumn(), write.epoch() + " + 1");
        if (write.claims()) {
            return "Use an update query that sets " + write.epoch()
                    + (table.hasTicket() ? " to a new random UUID" : " = " + next)
                    + " where the row is free, and test its count. Then read the job again by its key, and return that."
                    + OldRows.clearing(write.graph().module());
        }
        boolean deletes = ManagedEntities.deletes(write.kind());
        String query = "Use " + (deletes ? "a delete" : "an update") + " query on " + write.entity();
        if (facts.isOfOperator(member)) {
            return query + ", in a method with " + nonJobWriter() + "."
                    + (deletes
                            ? ""
                            : " If it changes the " + (table.hasStatus() ? "status" : "lease") + ", also set "
                                    + write.epoch() + " = " + (table.hasTicket() ? "NULL" : next) + ".");
        }
        if (facts.isOfReaper(member)) {
            return query + " whose own condition requires that the job is not held, or that its lease has expired.";
        }
        return query + " whose condition has " + write.epoch() + " = :" + value()
                + (table.hasStatus() ? " and the held status" : "")
                + (facts.isOfWorker(member)
                        ? ", and test its count."
                        : ". If no worker runs it, require instead that the job is not held, or that its lease has expired.");
    }

    private Finding finding(String message, String fix, FixKind kind) {
        return finding(message, Fix.of(fix), kind);
    }

    private Finding finding(String message, Fix fix, FixKind kind) {
        Finding found = new Problem(
                        write.claims() ? Rule.UnfencedClaim : Rule.UnfencedAcknowledgement,
                        write.at().span(),
                        Optional.of(table.name().toString()),
                        message,
                        Optional.empty())
                .in(member.in().file())
                .withFix(kind, fix);
        return found.depending(Causality.of(found)
                .breaking(CausalLinks.about(
                        Causality.Kind.CHANGES,
                        write.kind().equals(JobEntityWrite.DIRTY_CHECK) ? Stream.of(member) : Stream.empty())));
    }

    private String subject() {
        return write.kind().equals(JobEntityWrite.DIRTY_CHECK)
                ? "This changes a managed " + write.entity() + " in " + table.name()
                : write.kind() + " writes the claim table " + table.name();
    }

    private String ownColumn() {
        return CallerFixes.forReset(table, Wording.ofEntity(table.name(), Map.of(table.epochColumn(), write.epoch())));
    }

    private String nonJobWriter() {
        return PathMessages.language(member).nonJobWriter(table.name().toString());
    }

    private String value() {
        return table.hasTicket() ? "ticket" : "epoch";
    }
}
