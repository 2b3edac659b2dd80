package dev.fencing.java.claims.fixes;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.fixes.ComparedEpochs;
import dev.fencing.java.reporting.fixes.Initiators;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.message.CallerFixes;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells what the code around a finding already does, so that its fix asks only for the rest. No verdict depends on it.
 */
public final class WorkerFacts {

    private final CallGraph graph;
    private final TransactionModel transactions;
    private final ComparedEpochs epochs;

    // Each of these walks the call graph, and one method can have many findings.
    private final Map<Member, List<Member>> beginnings = new HashMap<>();
    private final Map<Member, Set<Member>> inTransaction = new HashMap<>();
    private final Map<Member, Boolean> ofOperator = new HashMap<>();
    private final Map<Member, Boolean> ofWorker = new HashMap<>();

    public WorkerFacts(ComparedEpochs epochs, TransactionModel transactions) {
        this.graph = transactions.graph();
        this.transactions = transactions;
        this.epochs = epochs;
    }

    ComparedEpochs epochs() {
        return epochs;
    }

    public CallGraph graph() {
        return graph;
    }

    public TransactionModel transactions() {
        return transactions;
    }

    /** Returns a method that compares an epoch in each transaction of a member. */
    public Optional<Member> comparing(Member member) {
        return around(member).stream()
                .filter(each -> !epochs.in(each).isEmpty())
                .findFirst();
    }

    /** Returns the fix if the transaction of a member compares an epoch that is not marked. */
    public Optional<Fix> missingMarks(Member member) {
        return epochs.marks(inTransactionOf(member).stream()
                        .flatMap(each -> epochs.in(each).stream())
                        .toList())
                .map(marks -> marks.withUsual("To make the comparison a claim check, " + marks.text()));
    }

    public boolean begins(Member member) {
        return member.hasSourceBody() && transactions.mayBegin(member);
    }

    boolean beginsAroundClaim(Member member) {
        return transactions.spring().advice(member).transaction().isPresent()
                && transactions.callees(member).anyMatch(transactions::claims);
    }

    boolean beginsAround(Member member, Span at) {
        return begins(member)
                && graph.body(member).syntax().calls().stream()
                        .anyMatch(call -> call.span().equals(at) && transactions.mayBeginAround(member, call));
    }

    /**
     * Returns the claim methods that the nearest callers of a member reach, because a program may have several queues.
     */
    List<Member> claimsBefore(Member member) {
        List<Member> all = EpochTypes.of(graph.module()).claimMethods();
        Set<Member> claiming = transactions.links().above(all.stream());
        Set<Member> reached = Worklist.closure(
                nearest(member, claiming::contains),
                next -> transactions.callees(next).filter(claiming::contains));
        return all.stream()
                .filter(each -> all.size() == 1 || reached.contains(each))
                .toList();
    }

    public boolean mayBeInTransaction(Member member) {
        return !beginnings(member).isEmpty();
    }

    /** Whether a member has no transaction, or one that a call from the same class bypasses. */
    public boolean lacksTransaction(Member member) {
        return !mayBeInTransaction(member)
                || beginnings(member).stream()
                        .flatMap(this::selfCalls)
                        .anyMatch(link -> !mayBeInTransaction(link.caller()));
    }

    /** Whether each way to a member passes a method that begins a transaction, and that passes a test. */
    public boolean isOnlyInTransactions(Member member, Predicate<Member> test) {
        return nearest(
                        member,
                        each -> begins(each) || transactions.links().to(each).isEmpty())
                .stream()
                .allMatch(each -> begins(each) && test.test(each));
    }

    /** Returns the methods that run in every transaction of a member. Without one, it returns the member's callees. */
    public Set<Member> around(Member member) {
        Set<Member> common = new LinkedHashSet<>(inTransactionOf(member));
        beginnings(member).forEach(each -> common.retainAll(inTransactionOf(each)));
        return common;
    }

    /** Whether only requests and non-job writers run a member. */
    public boolean isOfOperator(Member member) {
        return ofOperator.computeIfAbsent(member, this::hasOnlyOperators);
    }

    private boolean hasOnlyOperators(Member member) {
        Set<Initiators.Kind> initiators = Initiators.of(graph).of(member);
        return !transactions.claims(member)
                && !initiators.contains(Initiators.Kind.WORKER)
                && (initiators.equals(Set.of(Initiators.Kind.REQUEST))
                        || nearest(
                                        member,
                                        each -> JobCode.isNonJobWriter(each)
                                                || transactions.links().to(each).isEmpty())
                                .stream()
                                .map(JobCode::isNonJobWriter)
                                .reduce(Boolean::logicalAnd)
                                .orElse(false));
    }

    /** A claim that returns only a count gives its caller no epoch yet, but what follows it is still the worker's. */
    public boolean isOfWorker(Member member) {
        return ofWorker.computeIfAbsent(member, this::followsClaim);
    }

    private boolean followsClaim(Member member) {
        Links links = transactions.links();
        return Initiators.of(graph).of(member).contains(Initiators.Kind.WORKER)
                || hasEpoch(member)
                || (!isOfOperator(member)
                        && links.above(Stream.of(member)).stream()
                                .flatMap(each -> links.to(each).stream())
                                .anyMatch(call -> links.from(call.caller()).stream()
                                        .anyMatch(earlier -> earlier.call()
                                                                .span()
                                                                .end()
                                                        < call.call().span().end()
                                                && transactions.claims(earlier.callee()))));
    }

    /**
     * Returns what a worker must do when its statement finds no row. The check judges that only once the SQL is right.
     */
    String afterRejection(Finding statement, Member member) {
        return (dropsCount(statement, member) ? "Let the worker test its count. " : "")
                + "If it finds no row, stop this job, and commit nothing for it.";
    }

    boolean dropsCount(Finding statement, Member member) {
        BodySyntax syntax = graph.body(member).syntax();
        Span at = new Span(statement.start(), statement.start());
        // SQL in a constant or a variable is in none of the calls that may run it.
        boolean isInCall = member.hasBody()
                && syntax.calls().stream()
                        .anyMatch(call ->
                                call.span().contains(at) && transactions.sql().isStatement(graph.body(member), call));
        boolean isDropped = member.hasBody()
                ? syntax.calls().stream()
                        .filter(call -> isInCall
                                ? call.span().contains(at)
                                        && call.arguments().stream()
                                                .noneMatch(each -> Trees.isFunction(each)
                                                        && each.span().contains(at))
                                : transactions.sql().isStatement(graph.body(member), call))
                        .anyMatch(call -> !syntax.isUsed(call))
                : transactions.callee(member).result().equals("void");
        boolean isIgnored = !transactions.callee(member).result().equals("void")
                && transactions.links().to(member).stream()
                        .anyMatch(link -> !graph.body(link.caller()).syntax().isUsed(link.call()));
        return isDropped || isIgnored;
    }

    /** Whether a timer runs a member, and none of its callers claims a job or has a claim. */
    public boolean isOfReaper(Member member) {
        JobCode jobs = JobCode.of(graph.module());
        Set<Member> callers = transactions.links().above(Stream.of(member));
        return graph.module().hasClaims()
                && !isOfWorker(member)
                && callers.stream().anyMatch(each -> jobs.calledAs(each).equals(Optional.of(JobCode.Kind.SCHEDULED)))
                && callers.stream()
                        .noneMatch(each -> transactions.claims(each)
                                || transactions.claimMethods().areReachedFrom(each));
    }

    /** Whether a member has a parameter that carries an epoch, or claims a job itself. */
    public boolean hasEpoch(Member member) {
        return JobCode.of(graph.module()).hasClaim(member)
                || transactions.callees(member).anyMatch(transactions::claims);
    }

    /** Whether leaving the method at some code would also leave other jobs undone. */
    boolean isInLoopOverJobs(Member member, Span at) {
        TypedBody body = graph.body(member);
        return body.syntax()
                .nodes(Statement.Loop.class)
                .filter(loop -> loop.body().span().contains(at))
                .filter(loop -> body.syntax().expressions().stream()
                        .noneMatch(each -> Trees.isFunction(each)
                                && loop.span().contains(each.span())
                                && each.span().contains(at)))
                .anyMatch(loop -> loop.over()
                                .filter(jobs -> transactions.types().holdsClaims(body.type(jobs)))
                                .isPresent()
                        || transactions.links().from(member).stream()
                                .anyMatch(
                                        link -> loop.span().contains(link.call().span())
                                                && transactions.claims(link.callee())));
    }

    /** Returns the words that begin the fix for code without a claim, up to its annotation. */
    public String annotate(Member member) {
        boolean isInherited = transactions.links().above(Stream.of(member)).stream()
                .anyMatch(each -> !each.equals(member) && JobCode.isNonJobWriter(each));
        return (isInherited ? "A caller's annotation does not cover a claim table. " : "")
                + (isOfOperator(member) ? "Annotate " : "If no worker runs it, annotate ") + member.sourceName()
                + " with ";
    }

    /** Returns the fix of a statement that fits its callers, if they are known to have no claim. */
    public Optional<String> withoutClaim(Finding statement, Member member) {
        return CallerFixes.of(statement)
                .filter(any -> !isOfWorker(member))
                .flatMap(fixes -> isOfOperator(member) || statement.fixKind() == FixKind.DECLARE_WRITER
                        ? Optional.of(annotate(member) + fixes.ofOperator())
                        : fixes.ofReaper().filter(any -> isOfReaper(member)));
    }

    private List<Member> beginnings(Member member) {
        return beginnings.computeIfAbsent(member, key -> nearest(key, each -> begins(each) && !bypassesProxy(each)));
    }

    Set<Member> inTransactionOf(Member member) {
        return inTransaction.computeIfAbsent(member, transactions::inTransactionOf);
    }

    private boolean bypassesProxy(Member method) {
        long own = selfCalls(method).count();
        return own > 0 && own == transactions.links().to(method).size();
    }

    private Stream<Links.Link> selfCalls(Member method) {
        return transactions.links().to(method).stream()
                .filter(link ->
                        transactions.spring().advice(method).transaction().isPresent()
                                && link.caller().in().isSame(method.in())
                                && Trees.isThis(graph.body(link.caller()).receiver(link.call())));
    }

    /** Returns the first method that passes a test on each way up from a member, which may be that member. */
    private List<Member> nearest(Member member, Predicate<Member> test) {
        return transactions.callersUpTo(member, test).stream().filter(test).toList();
    }
}
