package dev.fencing.code.checks;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.checks.OrmRules.Fault;
import dev.fencing.code.checks.OrmRules.Write;
import dev.fencing.code.entity.Change;
import dev.fencing.code.entity.Change.Source;
import dev.fencing.code.entity.EntityChanges;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.entity.Roles;
import dev.fencing.code.entity.TransactionScopes.Kind;
import dev.fencing.code.entity.TransactionScopes.Scope;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.mapping.FencedEntities;
import dev.fencing.code.models.orm.ImplicitWrites;
import dev.fencing.code.models.orm.RestExports;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.state.Allowance;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.Finding;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteSite;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks that the JPA writes of a file happen in a fenced transaction or in a writer that is not a job. */
final class OrmCheck {

    private final OrmAnalysis orm;
    private final FencedEntities entities;
    private final Roles roles;
    private final OrmRules rules;
    private final FileFindings findings;
    private final List<Member> members;
    private final Map<Span, CallGraph.Site> calls = new HashMap<>();

    OrmCheck(OrmAnalysis orm, SourceFile file, FileFindings findings) {
        this.orm = orm;
        this.entities = orm.entities();
        this.roles = new Roles(orm.graph().module());
        this.rules = new OrmRules(orm, entities, roles);
        this.findings = findings;
        this.members = orm.isNeeded() ? orm.graph().members(file) : List.of();
        for (Member member : members) {
            for (Expression.Call call : orm.graph().body(member).syntax().calls()) {
                CallGraph.Site site = new CallGraph.Site(member, call);
                calls.put(call.span(), site);
                call.arguments().forEach(argument -> calls.putIfAbsent(argument.span(), site));
            }
        }
    }

    /**
     * Checks REST exports, the changes to managed entities, and the calls of methods that need their caller's
     * transaction.
     */
    void checkFile(SourceFile file) {
        RestExports exports = new RestExports(orm.graph().module(), entities);
        for (Known type : orm.isNeeded() ? Known.in(file) : List.<Known>of()) {
            exports.at(type)
                    .forEach(export ->
                            findings.add(findings.allowances(type.type().annotations(), type), export.in(file)));
        }
        for (Member member : members) {
            orm.changesIn(member).forEach(site -> check(member, site));
            TypedBody body = orm.graph().body(member);
            for (Expression.Call call : body.syntax().calls()) {
                for (FencedTable table : orm.requiredBy(body, call)) {
                    Write write = new Write(member, call.span(), orm.scopes().at(member, call), table, true);
                    record(write, "CALL", Rule.UnfencedWrite, call.name() + "() writes", rules.outside(write));
                }
            }
        }
    }

    /** Whether SQL runs in a fenced Spring transaction. */
    boolean covers(SqlUse use) {
        CallGraph.Site site = calls.get(use.at());
        return site != null
                ? orm.runsSql(orm.graph().body(site.caller()), site.call())
                        && orm.acceptsSql(site.caller(), site.call())
                : use.generated().isEmpty()
                        && declaration(use).filter(orm::isRepositoryWrite).isPresent();
    }

    /** The callback of a fenced Spring transaction needs no annotation to write tables that have no epoch column. */
    Permission permission(SqlUse use, Permission declared, Declarations declarations) {
        CallGraph.Site site = calls.get(use.at());
        if (site == null || declared instanceof Permission.FencedWrite || !covers(use)) {
            return declared;
        }
        List<TableName> tables = declarations.fenced().stream()
                .filter(table -> !table.hasEpochColumn())
                .map(FencedTable::name)
                .toList();
        return tables.isEmpty()
                ? declared
                : new Permission.FencedWrite(tables, site.caller().className());
    }

    /** Whether the callee is fenced by the thread's transaction, so that its result says nothing about the claim. */
    boolean needsTransaction(Span call) {
        CallGraph.Site site = calls.get(call);
        return site != null
                && (!orm.requiredBy(orm.graph().body(site.caller()), site.call())
                                .isEmpty()
                        || orm.graph().body(site.caller()).targets(site.call()).stream()
                                .anyMatch(each -> !roles.takesEpoch(each)
                                        && orm.scopes().needsCallersTransaction(each)
                                        && !orm.changes().in(each).isEmpty()));
    }

    /** Checks the cascades of {@code save()} or a similar call, and returns whether the call itself is accepted. */
    boolean accepts(SqlUse use) {
        List<Write> writes = writes(use, own(use));
        boolean deletes = use.generated().filter(ManagedEntities::deletes).isPresent();
        List<FencedTable> cascaded = saved(use).stream()
                .flatMap(entity -> entities.cascaded(entity, deletes).stream())
                .distinct()
                .toList();
        boolean accepted = writes.stream().allMatch(write -> rules.fault(write).isEmpty());
        for (Write write : writes(use, cascaded)) {
            Write child = new Write(write.member(), write.at(), write.scopes(), write.table(), false);
            if (accepted || !findings.allowances(write.member()).isEmpty()) {
                record(
                        child,
                        "CASCADE",
                        Rule.IndirectWrite,
                        "A cascade or owning collection writes",
                        rules.fault(child));
            }
        }
        if (accepted) {
            writes.forEach(
                    write -> record(write, use.generated().orElseThrow(), Rule.UnfencedWrite, "", Optional.empty()));
        }
        return accepted && !writes.isEmpty();
    }

    /** Rewords the finding for a call or a repository method that was not accepted. */
    Finding explain(Finding finding, SqlUse use) {
        boolean generic = finding.rule() == Rule.UnverifiableWrite;
        List<FencedTable> tables = generic
                ? own(use)
                : entities.fenced(finding.table().map(Names::table).stream().toList());
        if ((finding.rule() != Rule.UnfencedWrite && !generic) || tables.isEmpty()) {
            return finding;
        }
        FencedTable table = tables.get(0);
        if (declaration(use).isPresent()) {
            return table.hasEpochColumn()
                            || roles.fencedWrite(declaration(use).get()).isPresent()
                    ? finding
                    : finding.saying(
                            "This repository method writes the fenced table " + table.name()
                                    + ", but is not a @FencedWrite method.",
                            OrmMessages.markMethod(table));
        }
        return writes(use, saved(use).isEmpty() ? List.of() : tables).stream()
                .flatMap(write -> rules.fault(write).stream())
                .findFirst()
                .map(fault -> finding.saying(
                        message(generic ? "This call may write" : "This call writes", table, fault), fault.fix()))
                .orElse(finding);
    }

    private void check(Member member, EntityChanges.Site site) {
        Change change = site.origin().change();
        Set<Scope> scopes = orm.scopes().at(member, site.at());
        for (Entity entity : orm.changes().affected(change)) {
            String name = entity.in().type().name();
            for (FencedTable table : entities.changed(entity, change.attribute())) {
                boolean own = entities.fenced(entity.rows()).contains(table);
                Write write = new Write(member, site.at().span(), scopes, table, own && isLocked(site.origin()));
                if (own && !entity.tracked()) {
                    findings.add(
                            member,
                            Rule.MutableFencedEntity,
                            write.at(),
                            table.name(),
                            "Hibernate discards this change, because " + name + " is @Immutable.",
                            OrmMessages.MUTABLE);
                } else {
                    boolean epoch = own
                            && change.attribute()
                                    .filter(each -> entities.isEpoch(each, table))
                                    .isPresent();
                    record(
                            write,
                            "DIRTY CHECK",
                            Rule.UnfencedWrite,
                            "This changes a managed " + name + ", so dirty checking writes",
                            epoch
                                    ? Optional.of(
                                            new Fault("with an epoch that is set by hand", OrmMessages.KEEP_EPOCH))
                                    : rules.fault(write));
                }
            }
        }
    }

    private void record(Write write, String kind, Rule rule, String subject, Optional<Fault> fault) {
        FencedTable table = write.table();
        WriteSite site = new WriteSite(
                table.name().toString(),
                kind,
                write.member().in().file().path(),
                write.at().start(),
                fault.isEmpty() ? WriteSite.Status.FENCED : WriteSite.Status.VIOLATING,
                fault.isEmpty() ? "" : rule.id());
        Optional<String> reason = fault.isPresent()
                ? findings.add(
                                write.member(),
                                rule,
                                write.at(),
                                table.name(),
                                message(subject, table, fault.get()),
                                fault.get().fix())
                        .map(Allowance::reason)
                : write.scopes().stream()
                        .flatMap(scope -> scope.reason(table).stream())
                        .sorted()
                        .findFirst()
                        .map(each -> "Not a job: " + each);
        findings.add(reason.map(site::allowed).orElse(site));
    }

    private List<Write> writes(SqlUse use, List<FencedTable> tables) {
        CallGraph.Site site = calls.get(use.at());
        if (tables.isEmpty()) {
            return List.of();
        } else if (site == null) {
            return declaration(use).stream()
                    .flatMap(member -> tables.stream()
                            .map(table -> new Write(
                                    member,
                                    use.at(),
                                    Set.of(new Scope(
                                            orm.isRepositoryWrite(member) ? Kind.ASSUMED : Kind.OUTSIDE,
                                            roles.nonJobTables(member))),
                                    table,
                                    false)))
                    .toList();
        }
        TypedBody body = orm.graph().body(site.caller());
        Set<Scope> scopes = orm.scopes().at(site.caller(), site.call()).stream()
                .map(scope -> scope.isFenced()
                                && !(orm.joins(body, site.call())
                                        && orm.changes().saves(body, site.call()))
                        ? new Scope(Kind.DETACHED, Map.of())
                        : scope)
                .collect(Collectors.toSet());
        Set<Change.Origin> origins = orm.changes().saved(body, site.call());
        // Merging a new object with an assigned id may overwrite a row whose epoch nobody checked.
        boolean locked = origins.isEmpty()
                ? site.call().name().startsWith("persist")
                        || (site.call().name().startsWith("save")
                                && saved(use).stream().allMatch(entities::isInsertedWhenNew))
                : origins.stream()
                        .allMatch(origin -> isLocked(origin)
                                || orm.changes()
                                        .isLeftToCallers(site.caller(), new EntityChanges.Site(site.call(), origin)));
        return tables.stream()
                .map(table -> new Write(site.caller(), use.at(), scopes, table, locked))
                .toList();
    }

    private List<TableName> named(SqlUse use) {
        if (members.isEmpty() || use.generated().isEmpty() || use.isAmongAll()) {
            return List.of();
        }
        return ImplicitWrites.table(use)
                .map(List::of)
                .orElseGet(() -> use.among().isEmpty()
                        ? entities.all().stream()
                                .flatMap(entity -> entity.tables().stream())
                                .toList()
                        : use.among());
    }

    private List<FencedTable> own(SqlUse use) {
        return entities.fenced(named(use));
    }

    private List<Entity> saved(SqlUse use) {
        List<TableName> tables = named(use);
        return tables.isEmpty()
                ? List.of()
                : entities.all().stream()
                        .filter(entity -> !Collections.disjoint(entity.rows(), tables))
                        .toList();
    }

    /** Returns the repository method that declares the SQL. */
    private Optional<Member> declaration(SqlUse use) {
        return members.stream()
                .filter(member -> member.method().body().isEmpty()
                        && member.method().span().contains(use.at())
                        && orm.isRepository(member.className()))
                .findFirst();
    }

    private static boolean isLocked(Change.Origin origin) {
        return origin.source() == Source.LOCKED || origin.source() == Source.SAVED;
    }

    private static String message(String subject, FencedTable table, Fault fault) {
        return subject + " the fenced table " + table.name() + " " + fault.problem() + ".";
    }
}
