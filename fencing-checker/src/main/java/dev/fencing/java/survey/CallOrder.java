package dev.fencing.java.survey;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.execution.Start;
import dev.fencing.java.jobs.execution.TransactionalAnnotation;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.survey.StatementOrder;
import dev.fencing.sqlrules.survey.SurveyedStatement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Orders the statements of a table by walking up their callers. Within a method, the order is that of the source. */
final class CallOrder implements StatementOrder {
    /**
     * A claim or query that is more calls below a method than this is unlikely to be about the row that it writes next.
     */
    private static final int NEAR = 5;

    /** A statement, or a call that leads to one. */
    record Site(Member member, Span span) {}

    private final CallGraph graph;
    private final List<JobList.Run> runs;
    private final MemoryQueues queues;
    private final Map<SurveyedStatement, List<Site>> own = new HashMap<>();
    private final Map<SurveyedStatement, Map<Member, List<Span>>> leading = new HashMap<>();
    private final Map<Member, List<Site>> callers = new HashMap<>();
    private final Map<Member, List<Statement.If>> branches = new HashMap<>();

    CallOrder(CallGraph graph, List<JobList.Run> runs) {
        this.graph = graph;
        this.runs = runs;
        this.queues = new MemoryQueues(graph);
    }

    void add(SurveyedStatement statement, List<Site> sites) {
        own.put(statement, sites);
    }

    List<Site> sites(SurveyedStatement statement) {
        return own.getOrDefault(statement, List.of());
    }

    @Override
    public boolean follows(
            SurveyedStatement statement, List<SurveyedStatement> earlier, List<SurveyedStatement> between) {
        return follows(statement, earlier, between, site -> false);
    }

    @Override
    public boolean followsWithoutFailure(
            SurveyedStatement statement, List<SurveyedStatement> earlier, List<SurveyedStatement> between) {
        return follows(
                statement,
                earlier,
                between,
                site -> graph.body(site.member())
                        .syntax()
                        .nodes(Statement.Try.class)
                        .flatMap(each -> each.catches().stream())
                        .anyMatch(each -> each.body().span().contains(site.span())));
    }

    private boolean follows(
            SurveyedStatement statement,
            List<SurveyedStatement> earlier,
            List<SurveyedStatement> between,
            Predicate<Site> isSkipped) {
        Worklist<Site> pending = Worklist.of(earlier.isEmpty() ? List.of() : sites(statement));
        for (Site site : pending) {
            if (isSkipped.test(site)) {
                continue;
            }
            int wanted = lastBefore(site, earlier);
            int other = lastBefore(site, between);
            // A call that both queries and writes has used its query itself.
            if (wanted > other
                    || (wanted == other && wanted >= 0 && !earlier.get(0).isQuery())) {
                return true;
            } else if (other < 0) {
                queues.feeding(site).forEach(pending::add);
                callers(site.member()).forEach(pending::add);
            }
        }
        return false;
    }

    @Override
    public boolean sharesTransaction(SurveyedStatement statement, List<SurveyedStatement> earlier) {
        Worklist<Site> pending = Worklist.of(sites(statement));
        boolean isMet = false;
        for (Site site : pending) {
            int last = lastBefore(site, earlier);
            if (last >= 0) {
                isMet = true;
                if (!isInTransaction(
                                new Site(
                                        site.member(),
                                        new Span(last, site.span().end())),
                                NEAR)
                        || commitsAlone(site.member(), last)) {
                    return false;
                }
            } else if (callers(site.member()).isEmpty() || leavesTransaction(site.member())) {
                return false;
            } else {
                callers(site.member()).forEach(pending::add);
            }
        }
        return isMet;
    }

    @Override
    public Set<String> jobs(SurveyedStatement statement) {
        return running(statement).map(job -> job.member().sourceName()).collect(Collectors.toSet());
    }

    Stream<JobList.Job> running(SurveyedStatement statement) {
        return runs.stream()
                .filter(run ->
                        sites(statement).stream().anyMatch(site -> run.callers().containsKey(site.member())))
                .map(JobList.Run::job);
    }

    @Override
    public boolean isOfRequest(SurveyedStatement statement) {
        return Links.of(graph).above(sites(statement).stream().map(Site::member)).stream()
                .anyMatch(each -> EntryPoints.of(graph).of(each).equals(Optional.of(Start.REQUEST)));
    }

    @Override
    public boolean isOnlyOfRequests(SurveyedStatement statement) {
        Set<Member> above = Links.of(graph).above(sites(statement).stream().map(Site::member));
        MemberRoles roles = new MemberRoles(graph.module());
        return jobs(statement).isEmpty()
                && above.stream()
                        .noneMatch(each ->
                                JobCode.of(graph.module()).calledAs(each).isPresent())
                && (isOfRequest(statement)
                        || above.stream()
                                .anyMatch(each -> !roles.nonJobTables(each).isEmpty()
                                        && !roles.isBackgroundWriter(each, any -> true)));
    }

    @Override
    public boolean isCalled(SurveyedStatement statement) {
        return sites(statement).stream()
                .anyMatch(site -> !callers(site.member()).isEmpty());
    }

    private boolean commitsAlone(Member member, int end) {
        return Links.of(graph).from(member).stream()
                .anyMatch(link -> link.call().span().end() == end && leavesTransaction(link.callee()));
    }

    private boolean leavesTransaction(Member member) {
        return graph.methodAnnotations(member).anyMatch("Async"::equals)
                || new DeclaredTransactions(graph)
                        .of(member)
                        .filter(TransactionalAnnotation::suspendsCaller)
                        .isPresent();
    }

    private boolean isInTransaction(Site site, int depth) {
        Member member = site.member();
        TypedBody body = graph.body(member);
        Span end = new Span(site.span().end(), site.span().end());
        for (Expression.Call call : body.syntax().calls()) {
            if (call.arguments().stream()
                    .anyMatch(each -> Trees.isFunction(each) && each.span().contains(end))) {
                if (TransactionApis.mayFlush(body.owner(call), call.name())
                        || TransactionApis.passesHandle(call.name())) {
                    return call.span().contains(site.span());
                } else if (call.name().matches("submit|execute|schedule|\\w+Async")) {
                    return false;
                }
            }
        }
        boolean opens = new DeclaredTransactions(graph).opens(member);
        // A call within a class bypasses the proxy, and so the annotation.
        return (callers(member).isEmpty() || depth == 0)
                ? opens
                : callers(member).stream()
                        .allMatch(
                                caller -> (opens && !caller.member().className().equals(member.className()))
                                        || (!leavesTransaction(member) && isInTransaction(caller, depth - 1)));
    }

    /** Returns the end of the last call before a site that leads to one of some statements, or -1. */
    private int lastBefore(Site site, List<SurveyedStatement> statements) {
        int last = -1;
        for (SurveyedStatement statement : statements) {
            for (Span span :
                    leading.computeIfAbsent(statement, this::leadingTo).getOrDefault(site.member(), List.of())) {
                if (span.end() > last && span.end() < site.span().end() && !isOtherBranch(span, site)) {
                    last = span.end();
                }
            }
        }
        return last;
    }

    private boolean isOtherBranch(Span earlier, Site site) {
        return branches
                .computeIfAbsent(
                        site.member(),
                        member -> graph.body(member)
                                .syntax()
                                .nodes(Statement.If.class)
                                .toList())
                .stream()
                .anyMatch(branch -> branch.then().span().contains(earlier)
                        && !branch.then().span().contains(site.span())
                        && (branch.span().contains(site.span()) || exits(branch.then())));
    }

    private static boolean exits(Statement code) {
        return code instanceof Statement.Block block
                ? block.statements().stream().anyMatch(CallOrder::exits)
                : code instanceof Statement.Return || code instanceof Statement.Leave;
    }

    private Map<Member, List<Span>> leadingTo(SurveyedStatement statement) {
        Map<Member, List<Span>> found = new HashMap<>();
        List<Site> level = sites(statement);
        for (int depth = 0; depth <= NEAR; depth++) {
            List<Site> next = new ArrayList<>();
            for (Site site : level) {
                if (!found.containsKey(site.member())
                        && depth < NEAR
                        && !(statement.kind() == SurveyedStatement.Kind.QUERY
                                && site.member().method().isVoid())) {
                    next.addAll(callers(site.member()));
                }
                found.computeIfAbsent(site.member(), key -> new ArrayList<>()).add(site.span());
            }
            level = next;
        }
        return found;
    }

    private List<Site> callers(Member member) {
        return callers.computeIfAbsent(
                member,
                key -> Links.of(graph).to(member).stream()
                        .filter(link -> !link.caller().isCompiled())
                        .map(link -> new Site(link.caller(), link.call().span()))
                        .distinct()
                        .toList());
    }
}
