package dev.fencing.code.checks.claims;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.entity.Change;
import dev.fencing.code.entity.EntityChanges;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.orm.ImplicitWrites;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.Allowance;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteSite;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the writes that JPA generates for an entity of a claim table. They select the row by its id, so they also hit
 * a row that another worker holds. Inserting a new entity enqueues a job, and is accepted.
 */
public final class ClaimEntityCheck {

    private record Claimed(Entity entity, ClaimTable table) {}

    private final Declarations declarations;
    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final List<Claimed> claimed;

    public ClaimEntityCheck(ProgramIndex module, Declarations declarations) {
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
        this.claimed = orm.entities().all().stream()
                .flatMap(entity -> entity.rows().stream()
                        .flatMap(table -> declarations.claim(table).stream())
                        .limit(1)
                        .map(table -> new Claimed(entity, table)))
                .toList();
    }

    /** Whether files without SQL must be checked too. */
    public boolean isNeeded() {
        return !claimed.isEmpty();
    }

    public void check(SourceFile file, List<MethodState> bodies, FileFindings findings) {
        if (!isNeeded()) {
            return;
        }
        Set<Member> changing = new HashSet<>();
        for (Member member : graph.members(file)) {
            for (EntityChanges.Site site : orm.changesIn(member)) {
                Change change = site.origin().change();
                // An entity that this code has just saved is checked where it is saved.
                if (site.origin().source() != Change.Source.SAVED) {
                    claimed.stream()
                            .filter(each -> each.entity().tracked()
                                    && orm.changes().affected(change).contains(each.entity())
                                    && !orm.entities()
                                            .changed(each.entity(), change.attribute())
                                            .isEmpty())
                            .findFirst()
                            .ifPresent(each -> {
                                changing.add(member);
                                report(member, site.at().span(), each, "DIRTY CHECK", findings);
                            });
                }
            }
        }
        for (MethodState body : bodies) {
            // A claim that changes its entity has been reported, and its epoch follows from that.
            if (body.place().claims()
                    && body.place().member().filter(changing::contains).isPresent()) {
                body.passed().forEach(each -> findings.withdraw(Rule.EpochNotFromClaim, each.at()));
            }
            for (SqlUse use : body.uses()) {
                // The statement of a derived query is recorded with its type.
                Optional.of(use)
                        .filter(each -> each.generated().isPresent())
                        .flatMap(any -> graph.members(file).stream()
                                .filter(each -> each.method().span().contains(use.at()))
                                .findFirst())
                        .ifPresent(member -> check(member, use, changing.contains(member), findings));
            }
        }
    }

    /** A method that changes the entity and then saves it makes one mistake. */
    private void check(Member member, SqlUse use, boolean changes, FileFindings findings) {
        boolean deletes = use.generated().filter(ManagedEntities::deletes).isPresent();
        ImplicitWrites.table(use)
                .flatMap(declarations::claim)
                .flatMap(table -> claimed.stream()
                        .filter(each -> each.table().equals(table))
                        .findFirst())
                .filter(any -> deletes || (!changes && savesOldRow(graph.body(member), use.at())))
                .ifPresent(
                        each -> report(member, use.at(), each, use.generated().orElseThrow(), findings));
    }

    private boolean savesOldRow(TypedBody body, Span at) {
        for (Expression.Call call : body.syntax().calls()) {
            if (call.span().equals(at)
                    || call.arguments().stream().anyMatch(each -> each.span().equals(at))) {
                if (orm.changes().saves(body, call)) {
                    return !call.name().startsWith("persist")
                            && orm.changes()
                                    .mayBeLoaded(body.member(), orm.changes().saved(body, call));
                }
            }
        }
        return true;
    }

    private void report(Member member, Span at, Claimed written, String kind, FileFindings findings) {
        ClaimTable table = written.table();
        String entity = written.entity().name();
        String epoch = Entities.of(graph.module()).attribute(written.entity(), table.epochColumn());
        boolean claims =
                graph.module().methods().callee(member.in(), member.method()).claims();
        Rule rule = claims ? Rule.UnfencedClaim : Rule.UnfencedAcknowledgement;
        String subject = kind.equals("DIRTY CHECK") ? "This changes a managed " + entity + ", so dirty checking" : kind;
        String message = subject + " writes the claim table " + table.name()
                + (claims
                        ? " without requiring the row to be free."
                        : " without comparing " + epoch + " with the claim's epoch.");
        String fix = claims
                ? "Use an update query that sets " + epoch + " = " + epoch
                        + " + 1 where the row is free, and test its count."
                : "Use " + (ManagedEntities.deletes(kind) ? "a delete" : "an update") + " query on " + entity
                        + " whose condition has " + epoch + " = :epoch, or excludes claimed rows, and test its count.";
        if (claims) {
            // This is the reason why the method seems to claim nothing.
            member.method().annotations().forEach(each -> findings.withdraw(rule, each.span()));
        }
        WriteSite site = new WriteSite(
                table.name().toString(),
                kind,
                member.in().file().path(),
                at.start(),
                WriteSite.Status.VIOLATING,
                rule.id());
        findings.add(findings.add(member, rule, at, table.name(), message, fix)
                .map(Allowance::reason)
                .map(site::allowed)
                .orElse(site));
    }
}
