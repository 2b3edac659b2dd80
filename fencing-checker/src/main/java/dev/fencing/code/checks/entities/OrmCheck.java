package dev.fencing.code.checks.entities;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.checks.advice.OrmMessages;
import dev.fencing.code.checks.entities.OrmRules.Fault;
import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.checks.file.FileWrites;
import dev.fencing.code.entity.Change;
import dev.fencing.code.entity.EntityChanges;
import dev.fencing.code.entity.OrmAnalysis;
import dev.fencing.code.execution.JobCode;
import dev.fencing.code.execution.Roles;
import dev.fencing.code.models.mapping.Cascade;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.mapping.FencedEntities;
import dev.fencing.code.models.orm.ImplicitWrites;
import dev.fencing.code.models.orm.RestExports;
import dev.fencing.code.paths.JobConnections;
import dev.fencing.code.paths.OpenType;
import dev.fencing.code.paths.Reach;
import dev.fencing.code.paths.UnexplainedCalls;
import dev.fencing.code.paths.Write;
import dev.fencing.code.paths.WrittenObjects;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Indirection;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteSite;
import dev.fencing.rule.WriteSite.Effect;
import dev.fencing.sql.StatementDigest;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the writes of entities in a file, reports those that are wrong anywhere, and records the others. */
public final class OrmCheck {

    /** How a write appears in the report and in a finding. */
    private record Wording(
            String kind,
            Effect effect,
            Rule rule,
            String subject,
            Optional<Indirection> indirection,
            List<StatementDigest> statements) {
        Wording(String kind, Effect effect, Rule rule, String subject, Optional<Indirection> indirection) {
            this(kind, effect, rule, subject, indirection, List.of());
        }

        Wording(String kind, Rule rule, String subject) {
            this(kind, Effect.OTHER, rule, subject, Optional.empty());
        }
    }

    public static final String DIRTY_CHECK = "DIRTY CHECK";
    public static final String CASCADE = "CASCADE";

    private static final Pattern ROW_WRITE = Pattern.compile("(?i)\\s*+(?:INSERT|UPDATE|DELETE|MERGE)\\s[^;]*+");

    private final OrmAnalysis orm;
    private final FencedEntities entities;
    private final Roles roles;
    private final OrmRules rules;
    private final WrittenObjects objects;
    private final FileFindings findings;
    private final FileWrites writes;

    public OrmCheck(OrmAnalysis orm, FileFindings findings, FileWrites writes) {
        this.orm = orm;
        this.entities = orm.entities();
        this.roles = new Roles(orm.graph().module());
        this.rules = new OrmRules(orm);
        this.objects = new WrittenObjects(orm.graph());
        this.findings = findings;
        this.writes = writes;
    }

    /** Checks REST exports and the changes to managed entities. */
    public void checkFile(SourceFile file) {
        if (!orm.isNeeded()) {
            return;
        }
        RestExports exports = new RestExports(orm.graph().module(), entities);
        for (Known type : Known.in(file)) {
            exports.at(type)
                    .forEach(export ->
                            findings.add(findings.allowances(type.type().annotations(), type), export));
        }
        for (Member member : orm.graph().members(file)) {
            orm.changesIn(member).forEach(site -> check(member, site));
        }
    }

    /**
     * Records a call that may write a table. No path can supply an epoch predicate, so a job's call needs an allowance.
     */
    public void possible(UnexplainedCalls.Found found) {
        Mention at = found.call();
        FencedTable table = found.table();
        record(
                at,
                at.at().span(),
                writes.reach(at, table).of(found.open()),
                new Wording(
                        "CALL", Rule.UnverifiableWrite, "The SQL of " + found.callee() + " is unknown, and may write"),
                rules.fault(at, table, false)
                        .map(fault -> table.hasEpochColumn()
                                ? new Fault(
                                        fault.problem(),
                                        "Use an explicit statement with the epoch predicate in a @FencedWrite method, or declare"
                                                + " the table with fence = Fence.TRANSACTION.")
                                : fault));
    }

    /** Whether SQL runs only in fenced jobs, which makes an insert into a table with an epoch column safe. */
    public boolean isInJob(SqlUse use) {
        return orm.isNeeded() && runsOnlyInJobs(use);
    }

    /** The same, even if nothing else in the program needs the callers of its writes. */
    public boolean runsOnlyInJobs(SqlUse use) {
        return use.isRun() && orm.hasEpochFence() && isOnJobConnection(use);
    }

    private boolean isOnJobConnection(SqlUse use) {
        return writes.at(use.at())
                .filter(at -> new JobConnections(orm.graph(), orm.scopes()).cover(at.member(), at.at()))
                .isPresent();
    }

    /** Whether a job fences a statement whichever table it writes, so that a computed name does not matter. */
    public boolean isFencedForAnyTable(SqlUse use, String sql) {
        return use.isRun()
                && orm.declarations().claims().isEmpty()
                && orm.declarations().fenced().stream()
                        .allMatch(table ->
                                !table.hasEpochColumn() && table.repository().isEmpty())
                && ROW_WRITE.matcher(sql).matches()
                && isOnJobConnection(use);
    }

    /** Whether a callee has no epoch to compare, so that its result says nothing about the claim. */
    public boolean reliesOnJob(Span call) {
        return orm.isNeeded()
                && writes.at(call).stream()
                        .flatMap(at -> at.at() instanceof Expression.Call each
                                ? orm.graph().body(at.member()).targets(each).stream()
                                : Stream.empty())
                        .anyMatch(callee -> !roles.takesEpoch(callee)
                                && (!orm.changes().in(callee).isEmpty() || writesWithoutEpoch(callee)));
    }

    private boolean writesWithoutEpoch(Member callee) {
        TypedBody body = orm.graph().body(callee);
        return body.syntax().calls().stream().anyMatch(each -> orm.changes().saves(body, each))
                || (orm.hasTransactionFence()
                        && !JobCode.of(orm.graph().module()).hasClaim(callee));
    }

    /**
     * Records the cascades of {@code save()} or a similar call, and returns whether the call needs no check as SQL.
     * That check handles a single table without an epoch column, and reports what is refused here.
     */
    public boolean accepts(SqlUse use) {
        Optional<Mention> place = named(use).isEmpty() ? Optional.empty() : writes.at(use.at());
        if (place.isEmpty()) {
            return false;
        }
        Mention at = place.get();
        recordIndirect(use, at);
        List<FencedTable> own = entities.fenced(named(use));
        if (use.is(SqlUse.Trait.POSSIBLE) && own.stream().noneMatch(FencedTable::hasEpochColumn) && !own.isEmpty()) {
            own.forEach(table ->
                    possible(new UnexplainedCalls.Found(at, use.generated().orElseThrow(), table, Optional.empty())));
            return true;
        }
        boolean known = ImplicitWrites.table(use).isPresent();
        // The rules are applied at the call that tells the entity, where a remedy exists.
        boolean deferred = !known && rules.leavesToCallers(at, objects.saved(at.member(), at.at(), List.of()));
        boolean accepted =
                deferred || own.stream().allMatch(table -> fault(use, at, table).isEmpty());
        if (accepted || !findings.allowances(at.member()).isEmpty()) {
            recordCascades(use, at, known, deferred);
        }
        if (!accepted || own.isEmpty() || (known && own.stream().noneMatch(FencedTable::hasEpochColumn))) {
            return false;
        }
        Wording wording = new Wording(
                use.generated().orElseThrow(),
                use.effect().orElseThrow(),
                known ? Rule.UnfencedWrite : Rule.UnverifiableWrite,
                known ? "This call writes" : "This call may write",
                Optional.empty());
        Set<String> names = own.stream()
                .flatMap(table -> Stream.concat(
                        Stream.of(table.name().name()), orm.declarations().aliases(table.name()).stream()))
                .collect(Collectors.toSet());
        Map<FencedTable, List<Entity>> byTable = OrmAnalysis.byTable(
                Entities.of(orm.graph().module()).all().stream()
                        .filter(entity -> hasAny(entity.rows(), names) || hasAny(entity.collections(), names))
                        .toList(),
                entity -> entities.fenced(entity.tables()).stream());
        for (FencedTable table : own) {
            List<Entity> writers = byTable.getOrDefault(table, List.of());
            Optional<OpenType> open = known || writers.isEmpty()
                    ? Optional.empty()
                    : Optional.of(objects.saved(at.member(), at.at(), writers).unchecked(deferred));
            record(at, use.at(), writes.reach(at, table).of(open), wording, Optional.empty());
        }
        return true;
    }

    private static boolean hasAny(List<TableName> tables, Set<String> names) {
        for (TableName table : tables) {
            if (names.contains(table.name())) {
                return true;
            }
        }
        return false;
    }

    /** Records the fenced tables that only foreign keys and triggers write when a library writes another table. */
    private void recordIndirect(SqlUse use, Mention at) {
        if (entities.indirect().writes().isEmpty() || use.is(SqlUse.Trait.POSSIBLE)) {
            return;
        }
        String method = use.generated().orElseThrow();
        Optional<TableName> known = ImplicitWrites.table(use);
        Map<FencedTable, Indirection> reached = new LinkedHashMap<>();
        Map<FencedTable, List<Entity>> parents = new LinkedHashMap<>();
        known.ifPresent(table -> reached.putAll(entities.indirect().ofCall(table, method)));
        Set<TableName> named = new HashSet<>(named(use));
        for (Entity entity : Entities.of(orm.graph().module()).all()) {
            if (Collections.disjoint(entity.rows(), named)) {
                continue;
            }
            entities.indirect().ofCall(entity, method).forEach((table, how) -> {
                if (!entities.fenced(entity.tables()).contains(table)
                        && !entities.cascaded(entity, Cascade.of(method)).contains(table)) {
                    reached.merge(table, how, Indirection::and);
                    parents.computeIfAbsent(table, key -> new ArrayList<>()).add(entity);
                } else if (known.isPresent()) {
                    reached.remove(table);
                }
            });
        }
        reached.forEach((table, how) -> record(
                at,
                use.at(),
                writes.reach(at, table)
                        .of(Optional.ofNullable(parents.get(table))
                                .filter(any -> known.isEmpty())
                                .map(each -> objects.saved(at.member(), at.at(), each))),
                new Wording(
                        method,
                        use.effect().orElseThrow(),
                        Rule.IndirectWrite,
                        known.isPresent() ? "This call also writes" : "This call may also write",
                        Optional.of(how)),
                Optional.empty()));
    }

    private void recordCascades(SqlUse use, Mention at, boolean known, boolean deferred) {
        String method = use.generated().orElseThrow();
        Optional<Expression> object = at.at() instanceof Expression.Call call
                ? orm.graph().body(at.member()).savedObject(call)
                : Optional.empty();
        OrmAnalysis.byTable(saved(use), entity -> entities.cascaded(entity, Cascade.of(method)).stream())
                .forEach((table, parents) -> {
                    boolean ofChildren = parents.stream()
                            .noneMatch(each -> entities.cascaded(each, Cascade.withoutNewChildren(method))
                                    .contains(table));
                    if (known
                            && ofChildren
                            && object.isPresent()
                            && parents.stream()
                                    .noneMatch(each -> orm.children()
                                            .mayHave(
                                                    at.member(),
                                                    object.get(),
                                                    each.in().type().qualifiedName(),
                                                    table))) {
                        return;
                    }
                    Optional<OpenType> open = known
                            ? Optional.empty()
                            : Optional.of(objects.saved(at.member(), at.at(), parents)
                                    .ofChildren(ofChildren)
                                    .unchecked(deferred));
                    record(
                            at,
                            use.at(),
                            writes.reach(at, table).of(open),
                            new Wording(
                                    CASCADE,
                                    Rule.IndirectWrite,
                                    parents.stream()
                                                    .anyMatch(each -> entities.ofCallbacks(each, Cascade.of(method))
                                                            .contains(table))
                                            ? "A lifecycle callback writes"
                                            : "A cascade or owning collection writes"),
                            deferred ? Optional.empty() : rules.fault(at, table, false));
                });
    }

    /** Rewords the finding for a call or a repository method that was not accepted. */
    public Finding explain(Finding finding, SqlUse use) {
        boolean generic = finding.rule() == Rule.UnverifiableWrite;
        if ((finding.rule() != Rule.UnfencedWrite && !generic) || saved(use).isEmpty()) {
            return finding;
        }
        List<FencedTable> tables = entities.fenced(
                generic
                        ? named(use)
                        : finding.table().map(Names::table).stream().toList());
        return writes.at(use.at()).stream()
                .filter(at -> at.member().method().body().isPresent()
                        || tables.stream().noneMatch(FencedTable::hasEpochColumn))
                .flatMap(at -> tables.stream()
                        .flatMap(table -> fault(use, at, table).stream()
                                .map(fault -> finding.saying(
                                        message(generic ? "This call may write" : "This call writes", table, fault),
                                        fault.fix()))))
                .findFirst()
                .orElse(finding);
    }

    private void check(Member member, EntityChanges.Site site) {
        Change change = site.origin().change();
        Mention at = new Mention(member, site.at());
        for (Map.Entry<FencedTable, List<Entity>> written :
                orm.changed(member, site).entrySet()) {
            FencedTable table = written.getKey();
            Optional<Indirection> indirection = orm.indirection(member, site, table, written.getValue());
            for (Entity entity : written.getValue()) {
                String name = entity.in().type().name();
                boolean own = entities.fenced(entity.rows()).contains(table);
                if (own && !entity.tracked()) {
                    findings.add(
                            member,
                            Rule.MutableFencedEntity,
                            site.at().span(),
                            table.name(),
                            "Hibernate discards this change, because " + name + " is @Immutable.",
                            OrmMessages.MUTABLE);
                    continue;
                }
                boolean epoch = own
                        && change.attribute()
                                .filter(each -> entities.isEpoch(each, table))
                                .isPresent();
                record(
                        at,
                        site.at().span(),
                        new Reach(table, true, true).of(objects.changed(member, site, written.getValue())),
                        new Wording(
                                DIRTY_CHECK,
                                Effect.GENERATED_UPDATE,
                                Rule.UnfencedWrite,
                                site.at() instanceof Expression.Call call
                                                && orm.changes().forcesVersion(member, call)
                                        ? "This lock increments the version of " + name + ", and so writes"
                                        : "This changes a managed " + name + ", so dirty checking writes",
                                indirection,
                                List.of(statement(change))),
                        indirection.isPresent()
                                ? Optional.empty()
                                : epoch
                                        ? Optional.of(
                                                new Fault("with an epoch that is set by hand", OrmMessages.KEEP_EPOCH))
                                        : rules.fault(at, table, own && OrmRules.isLocked(site.origin())));
            }
        }
    }

    /** A baseline knows a change by its attribute, whichever setter or helper makes it. */
    private static StatementDigest statement(Change change) {
        String text = "dirty checking"
                + change.attribute().map(each -> " of " + each.name()).orElse("");
        return new StatementDigest(text, true, text, List.of());
    }

    private void record(Mention at, Span span, Reach reach, Wording wording, Optional<Fault> fault) {
        Member member = at.member();
        FencedTable table = reach.table();
        WriteSite site = new WriteSite(
                        table.name().toString(),
                        wording.kind(),
                        member.in().file().path(),
                        span.start(),
                        fault.isEmpty() ? WriteSite.Status.FENCED : WriteSite.Status.VIOLATING,
                        fault.isEmpty() ? "" : wording.rule().id(),
                        wording.indirection())
                .having(wording.effect());
        if (fault.isEmpty()) {
            writes.add(
                    member,
                    new Write(at.at(), reach, wording.rule(), wording.subject(), Optional.of(site))
                            .running(wording.statements()));
            return;
        }
        String message = message(wording.subject(), table, fault.get());
        findings.add(findings.add(
                        member,
                        wording.rule(),
                        span,
                        table.name(),
                        message,
                        fault.get().fix())
                .map(allowance -> site.allowed(allowance.reason()))
                .orElse(site));
    }

    private Optional<Fault> fault(SqlUse use, Mention at, FencedTable table) {
        boolean locked = table.hasEpochColumn() && savesLockedEntity(use, at);
        Optional<Fault> fault = rules.fault(at, table, locked);
        return fault.isPresent() && locked && insertsWithEpoch(at) && runsOnlyInJobs(use)
                ? rules.ofInsert(at, table)
                : fault;
    }

    /** Whether a call saves a new object that is given the claim's epoch, by its constructor, builder or setters. */
    private boolean insertsWithEpoch(Mention save) {
        TypedBody body = orm.graph().body(save.member());
        BodySyntax syntax = body.syntax();
        Expression.Call call = (Expression.Call) save.at();
        Method method = save.member().method();
        Set<Integer> epochs = orm.graph()
                .module()
                .methods()
                .callee(save.member().in(), method)
                .epochs();
        return orm.changes().saved(body, call).isEmpty()
                && call.arguments().stream()
                        .flatMap(row -> Stream.concat(
                                Stream.of(row),
                                syntax.variable(row).stream()
                                        .flatMap(variable -> syntax.uses(variable.declaration()).stream())
                                        .flatMap(use -> syntax.parent(use).stream())
                                        .map(access -> syntax.change(access).orElse(access))))
                        .flatMap(syntax::ingredients)
                        .anyMatch(each -> Names.isToken(body.type(each).name())
                                || syntax.variable(each)
                                        .filter(variable -> epochs.contains(
                                                BodySyntax.position(method.parameters(), variable.declaration())))
                                        .isPresent());
    }

    private boolean savesLockedEntity(SqlUse use, Mention at) {
        TypedBody body = orm.graph().body(at.member());
        if (!(at.at() instanceof Expression.Call call)
                || !orm.isManaged(body, call)
                || !orm.changes().saves(body, call)) {
            return false;
        }
        Set<Change.Origin> origins = orm.changes().saved(body, call);
        // Merging a new object with an assigned id may overwrite a row whose epoch nobody checked.
        return origins.isEmpty()
                ? call.name().startsWith("persist")
                        || (call.name().startsWith("save")
                                && saved(use).stream().allMatch(entities::isInsertedWhenNew))
                : origins.stream()
                        .allMatch(origin -> OrmRules.isLocked(origin)
                                || orm.changes().isLeftToCallers(at.member(), new EntityChanges.Site(call, origin)));
    }

    private List<TableName> named(SqlUse use) {
        if (!orm.isNeeded() || use.generated().isEmpty() || use.isAmongAll()) {
            return List.of();
        }
        return ImplicitWrites.table(use)
                .map(List::of)
                .orElseGet(() -> use.among().isEmpty()
                        ? Entities.of(orm.graph().module()).all().stream()
                                .flatMap(entity -> entity.tables().stream())
                                .toList()
                        : use.among());
    }

    private List<Entity> saved(SqlUse use) {
        Set<TableName> tables = new HashSet<>(named(use));
        return tables.isEmpty()
                ? List.of()
                : entities.all().stream()
                        .filter(entity -> !Collections.disjoint(entity.rows(), tables))
                        .toList();
    }

    public static String message(String subject, FencedTable table, Fault fault) {
        return subject + " the fenced table " + table.name() + " " + fault.problem() + ".";
    }
}
