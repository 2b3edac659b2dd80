package dev.fencing.code.checks.claims;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.checks.file.FileWrites;
import dev.fencing.code.counters.SharedCounters;
import dev.fencing.code.entity.Change;
import dev.fencing.code.entity.EntityChanges;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.models.mapping.Attribute;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.mybatis.InheritedWrites;
import dev.fencing.code.models.orm.RestExports;
import dev.fencing.code.paths.UnexplainedCalls;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.state.Allowance;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Problem;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.FixKind;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteSite;
import dev.fencing.rule.context.Protocols;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports the writes that a library generates for a claim table. They select the row by its id, so they also hit a row
 * that another worker holds. Inserting a new entity enqueues a job, and is accepted. So is a write of
 * {@linkplain HeldEntities a held row}.
 */
public final class ClaimEntityCheck {

    private record Claimed(Entity entity, ClaimTable table) {}

    private final Declarations declarations;
    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final Protocols protocols;
    private final HeldEntities held;
    private final List<Claimed> claimed;
    private final GeneratedWrites generated;
    private final List<WriteBackCheck> writeBacks;
    private final Optional<UnexplainedCalls> unexplained;

    /** {@code statements} holds the ids of the statements in mapper files. */
    public ClaimEntityCheck(
            ProgramIndex module,
            Declarations declarations,
            Set<String> statements,
            Protocols protocols,
            HeldEntities held) {
        this.held = held;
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
        this.claimed = orm.entities().all().stream()
                .flatMap(entity -> entity.rows().stream()
                        .flatMap(table -> declarations.claim(table).stream())
                        .limit(1)
                        .map(table -> new Claimed(entity, table)))
                .toList();
        this.writeBacks = claimed.stream()
                .map(each -> new WriteBackCheck(orm, each.entity(), each.table()))
                .toList();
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
            FileFindings findings) {
        if (declarations.claims().isEmpty()) {
            return;
        }
        Set<Member> changing = new HashSet<>();
        for (Member member : graph.members(file)) {
            writeBacks.forEach(each -> each.check(member, findings));
            if (!areChangesProved(member, findings)) {
                changing.add(member);
            }
        }
        FileWrites places = new FileWrites(orm, file);
        for (MethodState body : bodies) {
            // A claim that changes its entity has been reported, and its epoch follows from that.
            if (body.place().claims()
                    && body.place().member().filter(changing::contains).isPresent()) {
                body.passed().forEach(each -> findings.withdraw(Rule.EpochNotFromClaim, each.at()));
            }
            for (SqlUse use : body.uses()) {
                // A mapper's generic default method is checked at each call, as a write of its receiver's table.
                Optional.of(use)
                        .filter(each -> each.generated().isPresent())
                        .flatMap(any -> places.at(use.at()))
                        .filter(at -> !(at.at() instanceof Expression.Call call
                                && new InheritedWrites(graph.module()).isLeftToCallers(body, call)))
                        .ifPresent(at -> check(at, use, changing.contains(at.member()), findings));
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

    /** Checks what dirty checking writes for a method. */
    private boolean areChangesProved(Member member, FileFindings findings) {
        boolean areProved = true;
        for (Claimed each : claimed) {
            Map<Span, List<EntityChanges.Site>> changes = orm.changesIn(member).stream()
                    .filter(site -> writes(site.origin(), each.entity()))
                    .collect(Collectors.groupingBy(site -> site.at().span(), LinkedHashMap::new, Collectors.toList()));
            for (List<EntityChanges.Site> sites : changes.values()) {
                Mention at = new Mention(member, sites.get(0).at());
                List<Change> all = Stream.concat(
                                sites.stream().map(site -> site.origin().change()),
                                orm.changedByCallbacks(each.entity()))
                        .toList();
                // A change that is reached through an association is one of another job.
                List<String> attributes = all.stream()
                        .filter(change -> change.depth() != Change.Depth.REACHABLE)
                        .flatMap(change -> change.attribute().stream())
                        .map(Attribute::name)
                        .toList();
                if (attributes.size() < all.size()
                        || !held.checkChange(at, each.entity(), each.table(), Set.copyOf(attributes), findings)) {
                    areProved = false;
                    report(member, at.at().span(), each.table(), "DIRTY CHECK", findings);
                }
            }
        }
        return areProved;
    }

    /** An entity that the code has just saved is checked where it is saved. */
    private boolean writes(Change.Origin origin, Entity entity) {
        return origin.source() != Change.Source.SAVED
                && entity.tracked()
                && orm.changes().affected(origin.change()).contains(entity)
                && !orm.entities().changed(entity, origin.change().attribute()).isEmpty();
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

    private boolean isOfHeldEntity(Mention at, String method, ClaimTable table, FileFindings findings) {
        // The result of a save is managed too, and its changes are not followed.
        return (!graph.body(at.member()).syntax().isUsed(at.at())
                        || orm.changesIn(at.member()).stream()
                                .noneMatch(each -> each.origin().source() == Change.Source.SAVED))
                && claimed.stream()
                        .filter(each ->
                                each.table().equals(table) && each.entity().tracked() && !cascadesToJobs(each.entity()))
                        .limit(1)
                        .anyMatch(each -> held.checkCall(at, each.entity(), ManagedEntities.deletes(method), findings));
    }

    /** A method that changes the entity and then saves it makes one mistake. */
    private void check(Mention at, SqlUse use, boolean changes, FileFindings findings) {
        String method = use.generated().orElseThrow();
        if (!changes || ManagedEntities.deletes(method)) {
            generated.changedBy(at, use).forEach(table -> {
                if (!isOfHeldEntity(at, method, claimTable(table), findings)) {
                    report(at.member(), use.at(), claimTable(table), method, findings);
                }
            });
        }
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

    private void report(Member member, Span at, ClaimTable table, String kind, FileFindings findings) {
        Optional<Entity> mapped = claimed.stream()
                .filter(each -> each.table().equals(table))
                .map(Claimed::entity)
                .findFirst();
        String entity = mapped.map(Entity::name).orElse(table.name().toString());
        String epoch = mapped.map(each -> Entities.of(graph.module()).attribute(each, table.epochColumn()))
                .orElse(table.epochColumn());
        String value = table.hasTicket() ? "ticket" : "epoch";
        boolean claims = graph.module().methods().callee(member).claims();
        Rule rule = claims ? Rule.UnfencedClaim : Rule.UnfencedAcknowledgement;
        String subject = kind.equals("DIRTY CHECK") ? "This changes a managed " + entity + ", so dirty checking" : kind;
        String message = subject + " writes the claim table " + table.name()
                + (claims
                        ? " without requiring the row to be free."
                        : " without comparing " + epoch + " with the claim's " + value + ".");
        String fix = claims
                ? "Use an update query that sets " + epoch
                        + (table.hasTicket()
                                ? " to a new random UUID"
                                : " = "
                                        + SharedCounters.in(graph.module(), declarations)
                                                .nextValues()
                                                .getOrDefault(table.epochColumn(), epoch + " + 1"))
                        + " where the row is free, and test its count. Then read the job again by its key, and return that."
                        + (mapped.filter(Entity::tracked).isPresent()
                                ? " Put @Modifying(flushAutomatically = true, clearAutomatically = true) on the update, or JPA returns the entity with its old "
                                        + value + "."
                                : "")
                : "Use " + (ManagedEntities.deletes(kind) ? "a delete" : "an update") + " query on " + entity
                        + " whose condition has " + epoch + " = :" + value
                        + ", or excludes claimed rows, and test its count.";
        if (!claims && mapped.filter(Entity::tracked).isPresent()) {
            fix += " Or let this transaction first load the entity with a locking query on its key and " + value
                    + ", and give it no new " + value
                    + " or holder. Do not catch the failure of a database call after that query, because the lock may then be lost.";
        }
        if (!claims && ManagedEntities.insertsOrUpdates(kind)) {
            fix +=
                    " To enqueue a job, use persist or an insert: saving a new object with an assigned key overwrites the job that has it.";
        }
        if (claims) {
            // This is the reason why the method seems to claim nothing.
            member.method().annotations().forEach(each -> findings.withdraw(rule, each.span()));
        }
        // The finding may be allowed, and no other statement can rely on SQL that is not known.
        protocols.addUnread(
                Optional.of(table.name().toString()), member.in().file().path());
        WriteSite site = new WriteSite(
                table.name().toString(),
                kind,
                member.in().file().path(),
                at.start(),
                WriteSite.Status.VIOLATING,
                rule.id());
        Problem problem = new Problem(rule, at, Optional.of(table.name().toString()), message, Optional.of(fix))
                .fixedBy(kind.equals("DIRTY CHECK") ? FixKind.HOLD_ROW : FixKind.OTHER);
        findings.add(
                findings.add(findings.allowances(member), problem.in(member.in().file()))
                        .map(Allowance::reason)
                        .map(site::allowed)
                        .orElse(site));
    }
}
