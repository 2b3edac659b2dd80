package dev.fencing.java.checks.entities;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import dev.fencing.finding.Rule;
import dev.fencing.java.checks.entities.OrmRules.Fault;
import dev.fencing.java.checks.entities.OrmWrites.Wording;
import dev.fencing.java.flow.models.orm.ImplicitWrites;
import dev.fencing.java.jobs.entities.EntityChanges;
import dev.fencing.java.jobs.entities.ObjectChange;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.entities.SavingCalls;
import dev.fencing.java.jobs.paths.OpenType;
import dev.fencing.java.jobs.paths.Reach;
import dev.fencing.java.jobs.paths.UnexplainedCalls;
import dev.fencing.java.jobs.paths.WrittenObjects;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Cascade;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.file.FileWrites;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the calls that save or delete entities, with the tables that their cascades, keys and triggers write. */
public final class SaveCheck {

    private final OrmAnalysis orm;
    private final FencedEntities entities;
    private final OrmWrites recorder;
    private final OrmRules rules;
    private final WrittenObjects objects;
    private final FileFindings findings;
    private final FileWrites writes;

    public SaveCheck(OrmAnalysis orm, FileFindings findings, FileWrites writes) {
        this.orm = orm;
        this.entities = orm.entities();
        this.recorder = new OrmWrites(orm, findings, writes);
        this.rules = new OrmRules(orm);
        this.objects = new WrittenObjects(orm.graph());
        this.findings = findings;
        this.writes = writes;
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
            own.forEach(table -> recorder.possible(
                    new UnexplainedCalls.Found(at, use.generated().orElseThrow(), table, Optional.empty())));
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
            recorder.record(at, use.at(), writes.reach(at, table).of(open), wording, Optional.empty());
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
        if (entities.indirect().isEmpty() || use.is(SqlUse.Trait.POSSIBLE)) {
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
        String subject = known.isPresent() ? "This call also writes" : "This call may also write";
        reached.forEach((table, how) -> {
            Reach reach = writes.reach(at, table)
                    .of(Optional.ofNullable(known.isEmpty() ? parents.get(table) : null)
                            .map(each -> objects.saved(at.member(), at.at(), each)));
            Wording wording =
                    new Wording(method, use.effect().orElseThrow(), Rule.IndirectWrite, subject, Optional.of(how));
            recorder.record(at, use.at(), reach, wording, Optional.empty());
        });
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
                    recorder.record(
                            at,
                            use.at(),
                            writes.reach(at, table).of(open),
                            new Wording(
                                    OrmWrites.CASCADE,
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
                .filter(at -> at.member().hasBody() || tables.stream().noneMatch(FencedTable::hasEpochColumn))
                .flatMap(at -> tables.stream()
                        .flatMap(table -> fault(use, at, table).stream()
                                .map(fault -> finding.saying(
                                        OrmWrites.message(
                                                generic ? "This call may write" : "This call writes", table, fault),
                                        fault.fix()))))
                .findFirst()
                .orElse(finding);
    }

    private Optional<Fault> fault(SqlUse use, Mention at, FencedTable table) {
        boolean locked = table.hasEpochColumn() && savesLockedEntity(use, at);
        Optional<Fault> fault = rules.fault(at, table, locked);
        return fault.isPresent() && locked && insertsWithEpoch(at) && new JobFence(orm, writes).runsOnlyInJobs(use)
                ? rules.ofInsert(at, table)
                : fault;
    }

    /** Whether a call saves a new object that is given the claim's epoch, by its constructor, builder or setters. */
    private boolean insertsWithEpoch(Mention save) {
        TypedBody body = orm.graph().body(save.member());
        BodySyntax syntax = body.syntax();
        Expression.Call call = (Expression.Call) save.at();
        Set<Integer> epochs =
                orm.graph().module().methods().callee(save.member()).epochs();
        return orm.origins().saved(body, call).isEmpty()
                && call.arguments().stream()
                        .flatMap(row -> Stream.concat(
                                Stream.of(row),
                                syntax.usesOf(row)
                                        .flatMap(use -> syntax.parent(use).stream())
                                        .map(access -> syntax.change(access).orElse(access))))
                        .flatMap(syntax::ingredients)
                        .anyMatch(each -> Names.isToken(body.type(each).name())
                                || syntax.variable(each)
                                        .filter(variable ->
                                                epochs.contains(save.member().positionOf(variable)))
                                        .isPresent());
    }

    private boolean savesLockedEntity(SqlUse use, Mention at) {
        TypedBody body = orm.graph().body(at.member());
        if (!(at.at() instanceof Expression.Call call)
                || !orm.isManaged(body, call)
                || !SavingCalls.saves(body, call)) {
            return false;
        }
        Set<ObjectChange.Origin> origins = orm.origins().saved(body, call);
        // Merging a new object with an assigned id may overwrite a row whose epoch nobody checked.
        // The call is a save of a library, so its name tells an insert from a merge.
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
}
