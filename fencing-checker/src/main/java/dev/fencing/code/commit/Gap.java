package dev.fencing.code.commit;

import dev.fencing.budget.Budget;
import dev.fencing.code.library.KotlinLibrary;
import dev.fencing.code.paths.CodeSummaries;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.types.Exceptions;
import dev.fencing.rule.FixKind;
import java.util.Optional;

/**
 * The step that is missing from the proof of a write.
 *
 * @param problem a clause that follows "but"
 * @param exit the {@code return}, {@code throw} or call after which the transaction commits
 * @param check the method whose claim check is at fault
 */
public record Gap(String problem, String fix, FixKind kind, Optional<Position> exit, Optional<Member> check) {

    private static final String AFTER_CHECK = "Run this write only after the claim check has found its row.";
    private static final String THROUGH_PROXY =
            "Call it directly on a field that Spring injects. It must be a public method of another bean.";
    private static final String DEFAULT_MANAGER =
            "Use the default transaction manager, with the propagation REQUIRED or REQUIRES_NEW, and without readOnly.";

    public static final Gap NO_CHECK = new Gap(
            "no claim check is known to run in its transaction",
            "First update the job's row, or select it FOR UPDATE, by its key, the claim's epoch and the held status. Skip this write if that finds no row.",
            FixKind.ADD_CHECK);

    public static final Gap NO_TRANSACTION = new Gap(
            "it is not known to run in a transaction, so it may commit without the claim check",
            "Run the check and the write in one transaction: in a @Transactional method that another bean calls, in a TransactionTemplate, or after setAutoCommit(false).");

    public static final Gap OTHER_CONNECTION = new Gap(
            "it is not known to run on the connection of the transaction",
            "Send it on the connection or handle that the transaction provides. With Spring, call an injected template, mapper or repository of the default DataSource, without a wrapper.");

    public static final Gap OTHER_JOB = new Gap(
            "the claim check that has succeeded is not known to be that of the write's own job",
            "Check each job where you write for it. Take its key, its epoch and the written values from one local variable, and none from a field.");

    public static final Gap NOT_WON = new Gap(
            "it uses a job that was seen before the claim, and the claim may not have won that one",
            "Write only with what the claim returns.");
    public static final Gap AFTER_COMMIT = new Gap(
            "it may run after a commit, where Spring joins the finished transaction and rolls nothing back",
            "Give its transaction the propagation REQUIRES_NEW.");
    public static final Gap LOCK_LOST = new Gap(
            "an earlier failure, commit or savepoint may have released the lock of the claim check",
            "Check the claim again directly before this write.");

    public static final Gap CALLBACK = new Gap(
            "it is in a callback, listener or task that is not known to run inside the transaction",
            "Begin a transaction in the callback, and check the claim there.");

    public static final Gap UNFOLLOWED = new Gap(
            "the way from the claim check to the write could not be followed",
            "Check the claim and write in one short method, without recursion, and execute the statement where it is built.");

    public static final Gap TOO_NESTED = new Gap(
            "the proof of its transaction has exceeded the limit on nested expressions",
            "Split the expression with local variables.");
    public static final Gap TOO_LONG = new Gap(
            "the proof of its transaction has exceeded " + Budget.LIMIT,
            "Move the claim check and the writes into a shorter method, with a transaction of its own.");

    public Gap(String problem, String fix) {
        this(problem, fix, FixKind.OTHER);
    }

    Gap(String problem, String fix, FixKind kind) {
        this(problem, fix, kind, Optional.empty(), Optional.empty());
    }

    /** Whether the job is not locked at all, so that the steps after the lock are still open. */
    public boolean asksForLock() {
        return fix.equals(RowGaps.LOCK);
    }

    /** Whether all is known about a change, and only the epoch that it stores is wrong. */
    public boolean lowersEpoch() {
        return fix.equals(RowGaps.RAISE);
    }

    /** Whether the locked entity may be outdated, and no single load is known to be the cause. */
    public boolean asksForQuery() {
        return fix.equals(RowGaps.QUERY);
    }

    /** Returns the gap for a path on which a statement has failed. The write may follow a successful check there. */
    public Gap afterFailure() {
        return kind == FixKind.OBEY_CHECK
                ? new Gap(
                        problem,
                        AFTER_CHECK + " Catch no database error between the two, because it may release the lock.",
                        kind,
                        exit,
                        check)
                : this;
    }

    /** Whether a fix leaves the check and the write where they are, and only makes their transaction begin. */
    public static boolean mendsBoundary(String fix) {
        return fix.equals(THROUGH_PROXY) || fix.equals(DEFAULT_MANAGER);
    }

    public static Gap bypassedProxy(Member method) {
        return new Gap(
                "the call of " + name(method) + " may not pass a proxy, so its @Transactional begins no transaction",
                THROUGH_PROXY);
    }

    public static Gap ignoredAnnotation(Member method) {
        return new Gap(
                "Spring may ignore the @Transactional of " + name(method),
                "Put org.springframework.transaction.annotation.Transactional on the public method that has the code.");
    }

    public static Gap advised(Member advice, Member method) {
        return new Gap(
                "the advice in " + name(advice) + " may skip " + name(method)
                        + ", or replace its result or its exception",
                "Exclude that method, and all others that run in this transaction, from the pointcut of the advice.");
    }

    public static Gap unknownBoundary(String boundary) {
        return new Gap(
                boundary + " is not known to begin a transaction on the application's own DataSource", DEFAULT_MANAGER);
    }

    public static Gap flawedCheck(Member method, String why) {
        return ofCheck(
                method,
                why,
                "Replace that check with a plain UPDATE of the job's row, by its whole key, the claim's epoch and the held status.",
                FixKind.MEND_CHECK);
    }

    public static Gap otherEpoch(Member method) {
        return ofCheck(
                method,
                "is not known to compare the epoch of one claim",
                "Bind the epoch or ticket that the @ClaimStatement method has returned for this job.",
                FixKind.TAKE_EPOCH);
    }

    public static Gap otherKey(Member method) {
        return ofCheck(
                method,
                "is not known to take its key and its epoch from the same claim",
                "Bind both from one object that the claim has returned.",
                FixKind.TAKE_EPOCH);
    }

    public static Gap returns(String code, Optional<Position> exit) {
        return new Gap(
                code + " commits when it returns" + where(" at ", exit) + ", even without a successful claim check",
                AFTER_CHECK,
                FixKind.OBEY_CHECK,
                exit,
                Optional.empty());
    }

    /** Explains {@link #LOCK_LOST}. Without its catch clause, a loop would abandon the remaining jobs. */
    public static Gap caught(Position clause, boolean isInLoop) {
        return new Gap(
                "the catch at " + clause.describe()
                        + " goes on after a database error, which may have released the job's lock",
                "Move the " + (isInLoop ? "loop" : "try") + " with the catch at " + clause.describe()
                        + " outside any transaction. From there, call @Transactional methods of another bean, which lock and test the job before they write.");
    }

    public static Gap ended(Position call) {
        return new Gap(
                "the call at " + call.describe() + " may end its transaction, and with it the lock of the claim check",
                "Move the code that needs that call out of this transaction. To roll everything back, throw an exception instead.");
    }

    public static Gap separate(String code) {
        return new Gap(
                code + " commits a transaction of its own, without a successful claim check in it",
                "Check the claim in that transaction too, before the write.");
    }

    public static Gap separateCheck(String code) {
        return new Gap(
                code + " checks the claim in a transaction of its own, and the lock ends with that",
                "Let the check join the transaction of the write, with the propagation REQUIRED or MANDATORY.");
    }

    public static Gap nested(String code) {
        return new Gap(
                code + " may run inside another transaction, and then does not roll back on an exception", AFTER_CHECK);
    }

    public static Gap commitsOn(String code, String thrown, Optional<Position> exit) {
        String type = Names.simple(thrown);
        return new Gap(
                code + " may commit on " + (thrown.equals(Exceptions.EXCEPTION) ? "a checked exception" : type)
                        + where(" from ", exit) + ", before a claim check has succeeded",
                AFTER_CHECK,
                FixKind.OTHER,
                exit,
                Optional.empty());
    }

    public static Gap mayCommit(String code) {
        return new Gap(
                code + " may commit it before a claim check has succeeded",
                "Check the claim first in each transaction, and write only if that finds its row.");
    }

    public static String name(Member member) {
        return KotlinLibrary.sourceName(CodeSummaries.fullName(member));
    }

    private static String where(String preposition, Optional<Position> exit) {
        return exit.map(each -> preposition + each.describe()).orElse("");
    }

    private static Gap ofCheck(Member method, String why, String fix, FixKind kind) {
        return new Gap(
                "the claim check in " + name(method) + " " + why, fix, kind, Optional.empty(), Optional.of(method));
    }
}
