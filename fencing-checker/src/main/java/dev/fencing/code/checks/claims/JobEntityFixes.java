package dev.fencing.code.checks.claims;

import dev.fencing.budget.Worklist;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.checks.advice.PathMessages;
import dev.fencing.code.commit.Gap;
import dev.fencing.code.commit.Position;
import dev.fencing.code.commit.RowGaps;
import dev.fencing.code.commit.program.Effect;
import dev.fencing.code.counters.SharedCounters;
import dev.fencing.code.execution.Links;
import dev.fencing.code.execution.Roles;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.state.Problem;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import dev.fencing.rule.Causality;
import dev.fencing.rule.Finding;
import dev.fencing.rule.FixKind;
import dev.fencing.rule.Rule;
import dev.fencing.rule.message.CallerFixes;
import dev.fencing.rule.message.ClaimMessages;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.Wording;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the finding for a method that changes a job's entity, in the terms of Java, and for whoever runs the method.
 *
 * @param write the library's method that writes, or {@link #DIRTY_CHECK}
 */
record JobEntityFixes(
        WorkerFacts facts,
        Declarations declarations,
        JobChanges changes,
        Position at,
        String write,
        ClaimTable table,
        Optional<Entities.Entity> mapped) {

    static final String DIRTY_CHECK = "DIRTY CHECK";

    private static final String UNCAUGHT =
            "Move the database calls that follow the lock, such as save, out of the try block.";

    /** Reports a write that selects its row by the key alone. */
    Finding ofUnchecked() {
        return finding(
                subject()
                        + (claims()
                                ? " without requiring the row to be free."
                                : " without comparing " + epoch() + " with the claim's " + value() + "."),
                enqueuing().orElseGet(this::query),
                FixKind.OTHER);
    }

    /** Reports the step that is missing between the lock and the commit. */
    Finding of(Gap gap) {
        String message = subject() + ", but " + gap.problem() + ".";
        Optional<String> enqueuing = enqueuing();
        if (enqueuing.isPresent()) {
            return finding(message, enqueuing.get(), FixKind.OTHER);
        } else if (gap.asksForLock()) {
            // No lock can be put on the query inside deleteById or deleteAll.
            return ManagedEntities.deletes(write) && arguments().noneMatch(each -> isJob(member(), each))
                    ? ofUnchecked()
                    : ofUnlocked(message, gap);
        } else if (gap.equals(RowGaps.UNKNOWN_ENTITY) && facts.lacksTransaction(member())) {
            return finding(message, RowGaps.noTransaction(at).fix(), FixKind.OTHER);
        } else if (gap.equals(Gap.LOCK_LOST)) {
            return finding(
                    message,
                    facts.catchesInLoop(member())
                            ? UNCAUGHT
                            : "This transaction must not go on after a failed database call. Catch such exceptions outside it, in a caller without a transaction, and lock the job anew to record the failure.",
                    FixKind.OTHER);
        }
        return finding(message, gap.lowersEpoch() && !claims() ? ownColumn() : gap.fix(), FixKind.OTHER);
    }

    /**
     * Reports the error in the statement that a locked entity amounts to. The hint says why a test is not in that
     * statement.
     */
    Finding of(Finding statement, Optional<Gap> hint) {
        // javac takes a wrong worker for one that is out of its view.
        FixKind kind = statement.fixKind() == FixKind.RUN_PLUGIN ? FixKind.MEND_WORKER : statement.fixKind();
        if (hint.isPresent()) {
            return facts.missingMarks(member())
                    .map(marks -> finding(subject() + ", but " + hint.get().problem() + ".", marks, FixKind.MARK_EPOCH))
                    .orElseGet(() -> of(hint.get()));
        }
        Finding found = finding(statement.message(), afterLock(statement), kind);
        // Several methods may rely on one helper that compares wrongly.
        List<Causality.Prerequisite> shared = CausalLinks.about(
                        Causality.Kind.COMPARISON,
                        facts.comparing(member()).filter(any -> kind == FixKind.DEPENDS_ON_CALLER).stream())
                .toList();
        return found.depending(found.causality().sharing(shared));
    }

    /** Reports a delete that would be correct if the worker were. */
    Finding besideWrongWorker() {
        Finding alone = ofUnchecked();
        return finding(alone.message(), alone.remedy().orElse(""), FixKind.MEND_OTHERS);
    }

    boolean claims() {
        return graph().module().methods().callee(member()).claims();
    }

    private String afterLock(Finding statement) {
        FixKind kind = statement.fixKind();
        if (kind == FixKind.MARK_CLAIM) {
            return "Annotate " + PathMessages.name(member()) + " with @ClaimStatement.";
        } else if (kind == FixKind.CLAIM && claims()) {
            return changesEpoch()
                    ? "Let the locking query select only free jobs, and change " + epoch()
                            + " on every path that claims one."
                    : newEpoch();
        } else if (kind == FixKind.CLAIM && facts.isOfOperator(member())) {
            return ClaimMessages.withoutGrant(table, Wording.PLAIN).text(PathMessages.language(member()));
        } else if (!kind.dependsOnCaller() && (kind != FixKind.CLAIM || !facts.isOfWorker(member()))) {
            return statement.remedy().orElse("");
        }
        return facts.withoutClaim(statement, member())
                .or(() -> CallerFixes.of(statement)
                        .map(CallerFixes::ofWorker)
                        .or(statement::remedy)
                        .filter(any -> kind != FixKind.DEPENDS_ON_CALLER && sweeps()))
                .or(this::comparison)
                .orElseGet(() -> "The test in "
                        + PathMessages.name(facts.comparing(member()).orElse(member()))
                        + " does not always stop a stale worker. Skip the job whenever " + epoch()
                        + " differs from the claim's " + value() + ".");
    }

    private Finding ofUnlocked(String message, Gap gap) {
        Optional<Member> finder = ownFinder();
        List<String> rest = Stream.of(
                        Stream.of("Do that in a @Transactional method that another bean calls.")
                                .filter(any -> facts.lacksTransaction(member())),
                        Stream.of(UNCAUGHT).filter(any -> facts.catchesInLoop(member())),
                        besidesLock().stream())
                .flatMap(each -> each)
                .toList();
        Finding found = finding(
                message,
                Stream.concat(Stream.of(finder.map(JobEntityFixes::lock).orElse(gap.fix())), rest.stream())
                        .collect(Collectors.joining(" ")),
                FixKind.OTHER);
        // One annotation mends every method that lacks nothing else.
        List<Causality.Prerequisite> shared =
                CausalLinks.about(Causality.Kind.LOCK, finder.stream()).toList();
        return found.depending(found.causality()
                .breaking(shared.stream().filter(any -> !facts.isOfOperator(member())))
                .needing(shared.stream().filter(any -> rest.isEmpty())));
    }

    /** Returns the step that the next check would ask for, once the job is locked. */
    private Optional<String> besidesLock() {
        if (claims()) {
            return Optional.of(newEpoch()).filter(any -> !changesEpoch());
        } else if (facts.isOfOperator(member())) {
            return annotation();
        } else if (!sweeps()) {
            return comparison().filter(any -> !facts.isOfReaper(member()));
        } else if (table.hasStatus() && !assigns(table.statusColumn())) {
            return Optional.of("If it only renews the leases of this process, also "
                            + ClaimMessages.allowance(table, Wording.PLAIN).text(PathMessages.language(member())))
                    .filter(any -> assigns(table.leaseColumn()));
        }
        return Optional.of("If it also ends jobs whose lease still runs, " + ending()
                        + ", and annotate this method with " + nonJobWriter() + "."
                        + (facts.isOfWorker(member()) ? " Then call it only from a timer that claims nothing." : ""))
                .filter(any -> ownFinder().filter(this::mentionsLease).isEmpty());
    }

    /** Whether the method has no claim, and loads a list of jobs by their state. */
    private boolean sweeps() {
        TypedBody body = graph().body(member());
        return !facts.hasEpoch(member())
                && Links.of(graph()).from(member()).stream()
                        .anyMatch(link -> isJob(member(), link.call())
                                && body.type(link.call()).isContainer()
                                && !Names.simple(body.type(link.call()).name()).equals("Optional"));
    }

    private boolean mentionsLease(Member finder) {
        String query = finder.in().file().written(finder.method().span()).toLowerCase(Locale.ROOT);
        return table.hasLease()
                && (query.contains(table.leaseColumn())
                        || query.contains(attribute(table.leaseColumn()).toLowerCase(Locale.ROOT)));
    }

    private boolean isJob(Member in, Expression value) {
        return mapped.filter(
                        entity -> graph().body(in).type(value).content().name().equals(entity.className()))
                .isPresent();
    }

    private String ending() {
        return table.hasTicket() ? "set " + epoch() + " to null" : "add 1 to " + epoch();
    }

    private Stream<Expression> arguments() {
        return graph().body(member()).syntax().calls().stream()
                .filter(call -> write.equals(call.name() + "()")
                        && call.span().end() == at.span().end())
                .flatMap(call -> call.arguments().stream());
    }

    /**
     * Returns the query that loads the job, if all its callers change jobs in a transaction. A lock would break any
     * other caller.
     */
    private Optional<Member> ownFinder() {
        Links links = Links.of(graph());
        List<Member> finders = Worklist.closure(List.of(member()), this::givingJobs).stream()
                .filter(each -> !each.hasBody() && !each.equals(member()))
                .toList();
        return finders.stream()
                .findFirst()
                .filter(finder -> finders.size() == 1
                        && !finder.isCompiled()
                        && !Trees.hasAnnotation(finder.method().annotations(), "Lock"))
                .filter(finder -> links.to(finder).stream()
                        .map(Links.Link::caller)
                        .allMatch(caller -> facts.isOnlyInTransactions(
                                caller,
                                first -> !changes.dirtyIn(first, mapped.orElseThrow())
                                        .isEmpty())));
    }

    private Stream<Member> givingJobs(Member caller) {
        return Links.of(graph()).from(caller).stream()
                .filter(link -> isJob(caller, link.call()))
                .map(Links.Link::callee);
    }

    private static String lock(Member finder) {
        boolean isSql = finder.method().annotations().stream()
                .anyMatch(each -> each.is("NativeQuery")
                        || each.value("nativeQuery")
                                .filter(value -> Trees.isLiteral(value, "true"))
                                .isPresent());
        return (isSql ? "Add FOR UPDATE to the query of " : "Put @Lock(LockModeType.PESSIMISTIC_WRITE) on ")
                + PathMessages.name(finder) + ".";
    }

    /** Returns what a worker's comparison lacks, if anything. */
    private Optional<String> comparison() {
        if (facts.comparing(member()).isPresent()) {
            return facts.missingMarks(member())
                    .filter(any -> facts.around(member()).stream().noneMatch(facts::hasEpoch));
        }
        return Optional.of("After the lock, go on only if " + epoch() + " equals the claim's " + value()
                + (table.hasStatus()
                        ? " and " + attribute(table.statusColumn()) + " is "
                                + String.join(" or ", table.claimedStatuses())
                        : "")
                + "."
                + (facts.around(member()).stream().anyMatch(facts::hasEpoch)
                        ? ""
                        : " Pass that " + value() + " in a parameter with @FencingEpoch.")
                + (facts.isOfWorker(member()) ? "" : "\nAn operator needs " + nonJobWriter() + " instead."));
    }

    private Optional<String> annotation() {
        boolean isPresent = new Roles(graph().module())
                .nonJobTables(member()).keySet().stream().anyMatch(table.name()::matches);
        return isPresent
                ? Optional.empty()
                : Optional.of(facts.annotate(member()) + nonJobWriter() + "."
                        + (assigns(table.statusColumn()) && !changesEpoch()
                                ? " To stop a running worker, also " + ending() + "."
                                : ""));
    }

    private String newEpoch() {
        boolean isMapped = mapped.stream()
                .allMatch(each ->
                        graph().module().field(each.className(), epoch()).isPresent());
        return "After the lock, " + (table.hasTicket() ? "store a new random UUID in " : "add 1 to ") + epoch() + "."
                + (isMapped ? "" : " First add that attribute to " + entity() + ".");
    }

    /** Returns the fix for saving an object that no query has loaded. */
    private Optional<String> enqueuing() {
        TypedBody body = graph().body(member());
        List<Expression> saved = arguments()
                .flatMap(each -> body.syntax().sources().ends(each).stream())
                .toList();
        boolean isNew = !saved.isEmpty()
                && saved.stream()
                        .allMatch(each -> each instanceof Expression.New
                                || (each instanceof Expression.Call call
                                        && !body.targets(call).isEmpty()
                                        && body.targets(call).stream()
                                                .allMatch(target ->
                                                        !facts.transactions().has(target, Effect.DATABASE)
                                                                && target.hasBody())));
        return Optional.of("Enqueue the job with EntityManager.persist or an INSERT, because " + write
                        + " overwrites a job that has the same key.")
                .filter(any -> isNew && !claims() && ManagedEntities.insertsOrUpdates(write));
    }

    private String query() {
        String next = SharedCounters.in(graph().module(), declarations)
                .nextValues()
                .getOrDefault(table.epochColumn(), epoch() + " + 1");
        if (claims()) {
            return "Use an update query that sets " + epoch()
                    + (table.hasTicket() ? " to a new random UUID" : " = " + next)
                    + " where the row is free, and test its count. Then read the job again by its key, and return that."
                    + OldRows.clearing(graph().module());
        }
        boolean deletes = ManagedEntities.deletes(write);
        String query = "Use " + (deletes ? "a delete" : "an update") + " query on " + entity();
        if (facts.isOfOperator(member())) {
            return query + ", in a method with " + nonJobWriter() + "."
                    + (deletes
                            ? ""
                            : " If it changes the status, also set " + epoch() + " = "
                                    + (table.hasTicket() ? "NULL" : next) + ".");
        }
        if (facts.isOfReaper(member())) {
            return query + " whose own condition requires that the job is not held, or that its lease has expired.";
        }
        return query + " whose condition has " + epoch() + " = :" + value()
                + (table.hasStatus() ? " and the held status" : "")
                + (facts.isOfWorker(member())
                        ? ", and test its count."
                        : ". If no worker runs it, exclude held jobs instead.");
    }

    private Finding finding(String message, String fix, FixKind kind) {
        Finding found = new Problem(
                        claims() ? Rule.UnfencedClaim : Rule.UnfencedAcknowledgement,
                        at.span(),
                        Optional.of(table.name().toString()),
                        message,
                        Optional.of(fix))
                .fixedBy(kind)
                .in(member().in().file());
        return found.depending(Causality.of(found)
                .breaking(CausalLinks.about(
                        Causality.Kind.CHANGES, Stream.of(member()).filter(any -> write.equals(DIRTY_CHECK)))));
    }

    private String subject() {
        return write.equals(DIRTY_CHECK)
                ? "This changes a managed " + entity()
                : write + " writes the claim table " + table.name();
    }

    private boolean changesEpoch() {
        return assigns(table.epochColumn());
    }

    private boolean assigns(String column) {
        return mapped.stream()
                .flatMap(entity -> changes.dirtyIn(member(), entity).values().stream())
                .flatMap(List::stream)
                .flatMap(each -> each.attribute().stream())
                .anyMatch(each -> each.name().equals(attribute(column)));
    }

    private String ownColumn() {
        return CallerFixes.forReset(table, Wording.ofEntity(table.name(), Map.of(table.epochColumn(), epoch())));
    }

    private String nonJobWriter() {
        return PathMessages.language(member()).nonJobWriter(table.name().toString(), false);
    }

    private String entity() {
        return mapped.map(Entities.Entity::name).orElse(table.name().toString());
    }

    private String epoch() {
        return attribute(table.epochColumn());
    }

    private String value() {
        return table.hasTicket() ? "ticket" : "epoch";
    }

    private String attribute(String column) {
        return mapped.map(each -> Entities.of(graph().module()).attribute(each, column))
                .orElse(column);
    }

    private Member member() {
        return at.member();
    }

    private CallGraph graph() {
        return facts.graph();
    }
}
