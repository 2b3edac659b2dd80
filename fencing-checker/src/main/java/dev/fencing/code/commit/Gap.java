package dev.fencing.code.commit;

import dev.fencing.budget.Budget;
import dev.fencing.code.library.KotlinLibrary;
import dev.fencing.code.paths.CodeSummaries;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.types.Exceptions;
import java.util.Optional;

/**
 * The step that is missing from the proof of a write.
 *
 * @param problem a clause that follows "but"
 * @param exit the {@code return}, {@code throw} or call after which the transaction commits
 */
public record Gap(String problem, String fix, Optional<Position> exit) {

    private static final String CHECK =
            "Update the job's row, or select it FOR UPDATE, by its key, the claim's epoch and the held status, in the transaction of the write.";

    public static final Gap NO_CHECK = new Gap(
            "no claim check is known to run in its transaction",
            CHECK
                    + " Throw if that finds no row. Or lock the row by its key, and compare both in Java. Pass the epoch in a parameter or record component with @FencingEpoch. @Version without a lock is not proved.");

    public static final Gap NO_TRANSACTION = new Gap(
            "it is not known to run in a transaction, so it may commit without the claim check",
            "Run the check and the write in one transaction: in a @Transactional method that another bean calls, in a TransactionTemplate, or after setAutoCommit(false).");

    public static final Gap OTHER_CONNECTION = new Gap(
            "it is not known to run on the connection of the transaction",
            "Use the connection, handle or configuration that the transaction provides. In a Spring transaction, use a template, mapper or repository on the application's own DataSource.");

    public static final Gap OTHER_JOB = new Gap(
            "the claim check that has succeeded is not known to be that of the write's own job",
            "Put the job in one variable, and take the key, the epoch and the written values from it. In a batch, check each job in the iteration that writes for it. Collect its values in local variables, because the fields of a bean outlive the job.");

    public static final Gap NOT_WON = new Gap(
            "it uses a job that was seen before the claim, and the claim may not have won that one",
            "Write only with what the claim returns, or claim each job by its key in the iteration that writes for it.");
    public static final Gap AFTER_COMMIT = new Gap(
            "it may run after a commit, where Spring joins the finished transaction and rolls nothing back",
            "Use the propagation REQUIRES_NEW, or check the claim before the write.");
    public static final Gap LOCK_LOST = new Gap(
            "the transaction goes on after a failed statement, a commit or a savepoint, which may have released the lock of the claim check",
            "Let the exception end the transaction, or check the claim again before the next write.");

    public static final Gap CALLBACK = new Gap(
            "it is in a callback, listener or task that is not known to run inside the transaction",
            "Write in a plain call or loop, or begin a transaction in the callback and check the claim there.");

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
        this(problem, fix, Optional.empty());
    }

    /** Whether the job is not locked at all, so that the steps after the lock are still open. */
    public boolean asksForLock() {
        return fix.equals(RowGaps.LOCK);
    }

    /** Whether all is known about a change, and only the epoch that it stores is wrong. */
    public boolean lowersEpoch() {
        return fix.equals(RowGaps.RAISE);
    }

    public static Gap bypassedProxy(Member method) {
        return new Gap(
                "the call of " + name(method) + " may not pass a proxy, so its @Transactional begins no transaction",
                "Call it from another bean, on an object that Spring injects, or use a TransactionTemplate. It must not be private or final. An object that is made with new, or that is passed on as this, has no proxy.");
    }

    public static Gap ignoredAnnotation(Member method) {
        return new Gap(
                "Spring may ignore the @Transactional of " + name(method),
                "Use Spring's own annotation, on a public method. Spring 6 ignores that of javax, and Spring 5 that of Jakarta. Neither is inherited from an interface or an overridden method.");
    }

    public static Gap advised(Member advice, Member method) {
        return new Gap(
                "the advice in " + name(advice) + " may skip " + name(method)
                        + ", or replace its result or its exception",
                "Let the advice return the result of proceed() and rethrow its exceptions, or narrow its pointcut. Or check the claim first, in the method that writes.");
    }

    public static Gap unknownBoundary(String boundary) {
        return new Gap(
                boundary + " is not known to begin a transaction on the application's own DataSource",
                "Use the default transaction manager, with the propagation REQUIRED or REQUIRES_NEW, and without readOnly.");
    }

    public static Gap flawedCheck(Member method, String why) {
        return new Gap("the claim check in " + name(method) + " " + why, CHECK + " Throw if that finds no row.");
    }

    public static Gap otherEpoch(Member method) {
        return new Gap(
                "the claim check in " + name(method) + " is not known to compare the epoch of one claim",
                "Bind the epoch or ticket that the @ClaimStatement method has returned. Pass it on in the job's entity, or in parameters and record components with @FencingEpoch."
                        + " Throw if the check finds no row.");
    }

    public static Gap otherKey(Member method) {
        return new Gap(
                "the claim check in " + name(method)
                        + " is not known to take its key and its epoch from the same claim",
                "Let the claim return one object with the key and the epoch. Pass that object on, and bind both from it.");
    }

    public static Gap returns(String code, Optional<Position> exit) {
        return new Gap(
                code + " commits when it returns" + where(" at ", exit)
                        + ", also on a path without a successful claim check",
                "Check the claim before the write, and leave if that finds no row. If the check comes last, throw an unchecked exception or call setRollbackOnly().",
                exit);
    }

    public static Gap separate(String code) {
        return new Gap(
                code + " commits a transaction of its own, without a successful claim check in it",
                "Check the claim in that transaction, or let it join the caller's.");
    }

    public static Gap separateCheck(String code) {
        return new Gap(
                code + " checks the claim in a transaction of its own, and the lock ends with that",
                "Let the check join the transaction of the write, with the propagation REQUIRED or MANDATORY.");
    }

    public static Gap nested(String code) {
        return new Gap(
                code + " may run inside another transaction, and then does not roll back on an exception",
                "Check the claim before the write, and leave if that finds no row.");
    }

    public static Gap commitsOn(String code, String thrown, Optional<Position> exit) {
        String type = Names.simple(thrown);
        return new Gap(
                code + " may commit on " + (thrown.equals(Exceptions.EXCEPTION) ? "a checked exception" : type)
                        + where(" from ", exit) + ", before a claim check has succeeded",
                "Check the claim before the write. Or roll back on every exception: use rollbackFor = Exception.class, and no noRollbackFor.",
                exit);
    }

    public static Gap mayCommit(String code) {
        return new Gap(
                code + " may commit it before a claim check has succeeded",
                "Check the claim first in each transaction. If the check comes last, call rollback() on every other path, also for a RuntimeException.");
    }

    public static String name(Member member) {
        return KotlinLibrary.sourceName(CodeSummaries.fullName(member));
    }

    private static String where(String preposition, Optional<Position> exit) {
        return exit.map(each -> preposition + each.describe()).orElse("");
    }
}
