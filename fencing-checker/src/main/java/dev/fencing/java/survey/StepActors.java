package dev.fencing.java.survey;

import dev.fencing.finding.JobStep;
import dev.fencing.finding.JobStep.Actor;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.survey.CallOrder.Site;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sqlrules.survey.DeclaredSteps;
import dev.fencing.sqlrules.survey.SurveyedStatement;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Names the statements of a declared job table as the survey does: by their method, and by who runs it. No verdict
 * depends on this.
 */
final class StepActors {
    private final CallGraph graph;
    private final CallOrder order;
    private final JobTables tables;
    private final DeclaredSteps declared;

    StepActors(OrmAnalysis orm, DeclaredSteps declared) {
        this.graph = orm.graph();
        // Following every job would make each check as slow as a survey.
        this.order = new CallOrder(graph, List.of());
        this.tables = new JobTables(orm, order);
        this.declared = declared;
    }

    List<JobStep> named() {
        Map<JobStep, SurveyedStatement> statements = new LinkedHashMap<>();
        declared.steps().forEach(step -> statements.put(step, statement(step)));
        List<SurveyedStatement> claims = statements.entrySet().stream()
                .filter(each -> isClaim(each.getKey(), each.getValue()))
                .map(Map.Entry::getValue)
                .toList();
        List<SurveyedStatement> reaping = declared.steps().stream().anyMatch(each -> each.actor() == Actor.OTHER)
                ? tables.reaping(declared.table())
                : List.of();
        return statements.entrySet().stream()
                .map(each -> each.getKey()
                        .by(each.getValue().source().method(), actor(each.getKey(), each.getValue(), claims, reaping)))
                .toList();
    }

    private Actor actor(
            JobStep step,
            SurveyedStatement statement,
            List<SurveyedStatement> claims,
            List<SurveyedStatement> reaping) {
        if (isClaim(step, statement)) {
            return Actor.CLAIM;
        } else if (step.actor() != Actor.OTHER) {
            return step.actor();
        }
        // A queue in memory may stand between the claim and a method that is given it.
        return members(statement).anyMatch(JobCode.of(graph.module())::hasClaim)
                ? Actor.WORKER
                : order.roleOf(statement, claims, reaping).actor();
    }

    /** A faulty claim is none for the protocol. A claim method may also reap, but then leaves no job held. */
    private boolean isClaim(JobStep step, SurveyedStatement statement) {
        return step.actor() == Actor.CLAIM
                || (step.actor() != Actor.WORKER
                        && declared.table().claimedStatuses().containsAll(step.to())
                        && members(statement)
                                .anyMatch(each -> graph.methodAnnotations(each).anyMatch("ClaimStatement"::equals)));
    }

    private Stream<Member> members(SurveyedStatement statement) {
        return order.sites(statement).stream().map(Site::member);
    }

    private SurveyedStatement statement(JobStep step) {
        List<Site> sites =
                member(step).map(each -> tables.uses(each, span(each, step))).orElse(List.of());
        String method = sites.isEmpty() ? "" : sites.get(0).member().sourceName();
        SurveyedStatement statement = new SurveyedStatement(
                SurveyedStatement.Kind.UPDATE,
                new SurveyedStatement.Source(step.path(), 0, method, ""),
                Map.of(),
                List.of());
        order.add(statement, sites);
        return statement;
    }

    private Optional<Member> member(JobStep step) {
        String ofMapper = declared.mapperMethods().get(step);
        if (ofMapper != null) {
            return graph.members()
                    .filter(each -> ofMapper.equals(
                            each.className() + "." + each.method().name()))
                    .findFirst();
        }
        return tables.membersIn(step.path()).stream()
                .filter(each -> line(step, each.method().span().start()) <= step.line()
                        && step.line() <= line(step, each.method().span().end() - 1))
                .max(Comparator.comparingInt(each -> each.method().span().start()));
    }

    /** Only the line is known, so the statement is taken to follow all other code on it. */
    private Span span(Member member, JobStep step) {
        Stream<Expression> code =
                member.hasBody() ? graph.body(member).syntax().expressions().stream() : Stream.empty();
        int end = code.mapToInt(each -> each.span().end())
                .filter(each -> line(step, each) <= step.line())
                .max()
                .orElse(member.method().span().start());
        return new Span(end, end + 1);
    }

    private int line(JobStep step, int offset) {
        return declared.lines().applyAsInt(step.path(), Math.max(0, offset));
    }
}
