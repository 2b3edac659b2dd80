package dev.fencing.java.claims.jobrows;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.claims.fixes.WorkerFacts;
import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.RowStatement;
import dev.fencing.java.claims.transactions.proofs.HeldRowProofs;
import dev.fencing.java.flow.models.mybatis.InheritedWrites;
import dev.fencing.java.flow.models.orm.ImplicitWrites;
import dev.fencing.java.flow.models.orm.RestExports;
import dev.fencing.java.flow.state.AllowanceAnnotation;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.entities.ObjectChange;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.paths.UnexplainedCalls;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.assumptions.Assumptions;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.types.MethodsLeadingToClaims;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.file.FileWrites;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sqlrules.context.ProtocolCollector;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reports the writes that a library generates for a claim table. They select the row by its id, so they also hit a row
 * that another worker holds. Inserting a new entity enqueues a job, and is accepted. A write of a locked row is judged
 * as {@linkplain JobChanges the statement that it amounts to}.
 *
 * <pre>{@code
 * Job job = jobs.findById(id).orElseThrow();
 * job.setStatus(DONE);   // reported: Hibernate updates the row by its id alone
 * }</pre>
 *
 * <p>While a transaction holds the row's lock, no other claim can change what the code has tested. Those tests then act
 * as the condition of an update. So a change is accepted only if {@link HeldRowProofs} finds such statements without a
 * gap, and {@link RowStatementCheck} accepts each of them. A change for which it has no answer is reported.
 */
public final class ClaimEntityCheck {

    private record Claimed(Entity entity, ClaimTable table) {}

    private final Declarations declarations;
    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final ProtocolCollector protocols;
    private final JobChanges changes;
    private final WorkerFacts facts;
    private final List<Claimed> claimed;
    private final GeneratedWrites generated;
    private final List<WriteBackCheck> writeBacks;
    private final Optional<UnexplainedCalls> unexplained;

    /** {@code statements} holds the ids of the statements in mapper files. */
    public ClaimEntityCheck(
            ProgramIndex module,
            Declarations declarations,
            Set<String> statements,
            ProtocolCollector protocols,
            HeldRowProofs rows,
            WorkerFacts facts) {
        this.facts = facts;
        this.protocols = protocols;
        this.declarations = declarations;
        // The analysis follows the entities of whichever tables it is given.
        this.orm = new OrmAnalysis(
                module,
                new Declarations(
                        declarations.claims().stream()
                                .map(table -> new FencedTable(
                                        table.name(),
                                        "",
                                        FencedTable.Comparison.STRICT,
                                        Optional.empty(),
                                        Optional.empty(),
                                        FencedTable.Fence.TRANSACTION))
                                .toList(),
                        List.of()));
        this.graph = orm.graph();
        this.generated = new GeneratedWrites(orm);
        this.unexplained =
                declarations.claims().isEmpty() ? Optional.empty() : Optional.of(new UnexplainedCalls(orm, statements));
        this.claimed = Stream.concat(
                        orm.entities().all().stream(),
                        Entities.of(module).all().stream().filter(this::mayBeAssumedSaved))
                .flatMap(entity -> entity.rows().stream()
                        .flatMap(table -> declarations.claim(table).stream())
                        .limit(1)
                        .map(table -> new Claimed(entity, table)))
                .toList();
        this.changes = new JobChanges(orm, claimed.stream().map(Claimed::entity).toList(), rows);
        this.writeBacks = claimed.stream()
                .filter(each -> !mayBeAssumedSaved(each.entity()))
                .map(each -> new WriteBackCheck(orm, each.entity(), each.table()))
                .toList();
    }

    public JobChanges changes() {
        return changes;
    }

    /** Whether a file must be checked even if it has no SQL. */
    public boolean isNeeded(SourceFile file) {
        return !claimed.isEmpty()
                || unexplained.filter(calls -> calls.mayBeIn(file)).isPresent();
    }

    public void check(
            SourceFile file,
            List<MethodState> bodies,
            Supplier<UnexplainedCalls.Statements> sql,
            RowStatementCheck rules,
            FileFindings findings) {
        if (declarations.claims().isEmpty()) {
            return;
        }
        Set<Member> changing = new HashSet<>();
        Set<Member> claiming = new HashSet<>();
        for (Member member : graph.members(file)) {
            writeBacks.forEach(each -> each.check(member, findings));
            if (!areChangesProved(member, rules, findings)) {
                changing.add(member);
            }
            if (claimsEntity(member)) {
                claiming.add(member);
                member.method().annotations().forEach(each -> findings.withdraw(Rule.UnfencedClaim, each.span()));
            }
        }
        FileWrites places = new FileWrites(orm, file);
        for (MethodState body : bodies) {
            // A claim that changes its entity has its result checked with that change.
            if (body.place().claims()
                    && body.place()
                            .member()
                            .filter(each -> changing.contains(each) || claiming.contains(each))
                            .isPresent()) {
                body.passed().forEach(each -> findings.withdraw(Rule.EpochNotFromClaim, each.at()));
            }
            for (SqlUse use : body.uses()) {
                // A mapper's generic default method is checked at each call, as a write of its receiver's table.
                Optional.of(use)
                        .filter(each -> each.generated().isPresent())
                        .flatMap(any -> places.at(use.at()))
                        .filter(at -> !(at.at() instanceof Expression.Call call
                                && new InheritedWrites(graph.module()).isLeftToCallers(body, call)))
                        .ifPresent(at -> check(at, use, changing.contains(at.member()), rules, findings));
            }
        }
        unexplained.orElseThrow().in(file, sql).forEach(call -> check(call, findings));
        RestExports exports = new RestExports(graph.module(), orm.entities());
        for (Known type : Known.in(file)) {
            exports.at(type, "claim")
                    .forEach(export -> findings.add(
                            findings.allowances(type.type().annotations(), type),
                            export.as(Rule.UnfencedAcknowledgement)));
        }
    }

    /** Whether a claim method, or a helper of it, claims a locked entity. */
    private boolean claimsEntity(Member member) {
        ProgramIndex module = graph.module();
        if (claimed.isEmpty()
                || !MethodsLeadingToClaims.of(module).has(member.method().name())) {
            return false;
        }
        Callee callee = module.methods().callee(member);
        if (!callee.claims()) {
            return false;
        }
        return Links.of(graph).below(module.methods().bodies(callee)).stream()
                .flatMap(changes::allIn)
                .flatMap(each -> each.found().stream())
                .anyMatch(each -> each.role() == RowStatement.Role.CLAIM);
    }

    /** Checks what dirty checking writes for a method. */
    private boolean areChangesProved(Member member, RowStatementCheck rules, FileFindings findings) {
        // Each unproved change gets its finding, so the search goes on after the first.
        List<Span> unproved = new ArrayList<>();
        for (Claimed each : claimed) {
            for (Span site : changes.dirtyIn(member, each.entity()).keySet()) {
                if (!isProved(
                        writeAt(member, site, JobEntityWrite.DIRTY_CHECK, each.table()),
                        changes.at(member, site),
                        rules,
                        findings)) {
                    unproved.add(site);
                }
            }
        }
        return unproved.isEmpty();
    }

    private boolean isProved(
            JobEntityWrite write,
            Optional<HeldRowProofs.Outcome<RowStatement>> outcome,
            RowStatementCheck rules,
            FileFindings findings) {
        Member member = write.member();
        JobEntityFixes fixes = new JobEntityFixes(write, facts, declarations);
        if (outcome.isEmpty() || outcome.get().gap().isPresent()) {
            // The finding may be allowed, and no other statement can rely on SQL that is not known.
            if (outcome.flatMap(HeldRowProofs.Outcome::gap)
                            .filter(Gap::lowersEpoch)
                            .isEmpty()
                    || !JobCode.isNonJobWriter(member)) {
                protocols.addUnread(
                        Optional.of(write.table().name().toString()),
                        member.in().file().path());
            }
            report(
                    outcome.flatMap(HeldRowProofs.Outcome::gap).map(fixes::of).orElseGet(fixes::ofUnchecked),
                    write,
                    findings);
            return false;
        }
        Optional<Finding> error =
                rules.checkChange(member, write.at().span(), outcome.get().found(), fixes, findings);
        error.ifPresent(each -> report(each, write, findings));
        return error.isEmpty();
    }

    private boolean cascadesToJobs(Entity entity) {
        ProgramIndex module = graph.module();
        return module.hierarchy(entity.in()).stream()
                .flatMap(Known::fields)
                .map(field -> Attribute.of(module, field))
                .filter(each -> each.annotations().stream()
                        .anyMatch(mapping -> mapping.is("Cascade")
                                || mapping.value("cascade")
                                        .or(() -> mapping.value("orphanRemoval"))
                                        .isPresent()))
                .anyMatch(each -> claimed.stream()
                        .anyMatch(job -> graph.mayBe(each.target(), job.entity().className())));
    }

    private boolean mayBeOfLockedEntity(Mention at, ClaimTable table) {
        // The result of a save is managed too, and its changes are not followed.
        boolean mayChangeResult = graph.body(at.member()).syntax().isUsed(at.at())
                && orm.changesIn(at.member()).stream()
                        .anyMatch(each -> each.origin().source() == ObjectChange.Source.SAVED);
        return !mayChangeResult
                && claimed.stream()
                        .anyMatch(each -> each.table().equals(table)
                                && (each.entity().tracked() || mayBeAssumedSaved(each.entity()))
                                && !cascadesToJobs(each.entity()));
    }

    private boolean mayBeAssumedSaved(Entity entity) {
        return Assumptions.of(graph.module()).mayCover(Premise.SAVES_LOCKED_JOB)
                && !orm.entities().all().contains(entity);
    }

    /** A method that changes the entity and then saves it makes one mistake. */
    private void check(Mention at, SqlUse use, boolean isReported, RowStatementCheck rules, FileFindings findings) {
        String method = use.generated().orElseThrow();

        if (isReported && !ManagedEntities.deletes(method)) {
            return;
        }
        for (ClaimTable table :
                generated.changedBy(at, use).map(this::claimTable).toList()) {
            JobEntityWrite write = writeAt(at.member(), use.at(), method, table);
            CheckResult purge = mayBePurge(use, table) ? rules.checkPurge(at.member(), use.at()) : CheckResult.empty();
            if (purge.findings().isEmpty() && !purge.sites().isEmpty()) {
                purge.sites().forEach(findings::add);
            } else if (purge.findings().stream().anyMatch(each -> each.faultKind() == FaultKind.OTHER_STATEMENT)) {
                report(new JobEntityFixes(write, facts, declarations).besideWrongWorker(), write, findings);
            } else {
                isProved(
                        write,
                        mayBeOfLockedEntity(at, table)
                                ? changes.at(at.member(), at.at().span())
                                : Optional.empty(),
                        rules,
                        findings);
            }
        }
    }

    /** The condition of a derived delete says nothing about the jobs to which it cascades. */
    private boolean mayBePurge(SqlUse use, ClaimTable table) {
        return ImplicitWrites.table(use).flatMap(declarations::claim).equals(Optional.of(table))
                && claimed.stream().noneMatch(each -> each.table().equals(table) && cascadesToJobs(each.entity()));
    }

    private void check(UnexplainedCalls.Found found, FileFindings findings) {
        Mention at = found.call();
        boolean isOfTable = found.open().isEmpty()
                || generated.entities(found.table()).anyMatch(entity -> generated.isCalledWith(at.member(), entity));
        if (isOfTable && !generated.onlyInserts(at, Trees.methodOf(at.at()), found.table())) {
            findings.add(
                    at.member(),
                    Rule.UnverifiableWrite,
                    at.at().span(),
                    found.table().name(),
                    "The SQL of " + found.callee() + " is unknown, and may change a job in the claim table "
                            + found.table().name() + ".",
                    "Use an explicit statement, so that its condition can be checked.");
        }
    }

    private ClaimTable claimTable(FencedTable table) {
        return declarations.claim(table.name()).orElseThrow();
    }

    private JobEntityWrite writeAt(Member member, Span at, String kind, ClaimTable table) {
        Optional<Entity> mapped = claimed.stream()
                .filter(each -> each.table().equals(table))
                .map(Claimed::entity)
                .findFirst();
        return new JobEntityWrite(facts, changes, new Position(member, at), kind, table, mapped);
    }

    private static void report(Finding finding, JobEntityWrite write, FileFindings findings) {
        Member member = write.member();
        if (write.claims()) {
            // This is the reason why the method seems to claim nothing.
            member.method().annotations().forEach(each -> findings.withdraw(finding.rule(), each.span()));
        }
        WriteSite site = new WriteSite(
                write.table().name().toString(),
                write.kind(),
                finding.path(),
                finding.start(),
                WriteSite.Status.VIOLATING,
                finding.rule().id());
        findings.add(findings.add(findings.allowances(member), finding)
                .map(AllowanceAnnotation::reason)
                .map(site::allowed)
                .orElse(site));
    }
}
