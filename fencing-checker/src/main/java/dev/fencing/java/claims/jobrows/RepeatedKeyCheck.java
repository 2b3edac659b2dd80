package dev.fencing.java.claims.jobrows;

import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteContext;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.counters.SharedCounters;
import dev.fencing.java.jobs.entities.InsertingSaves;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.summaries.BoundValueTracer;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.jobs.summaries.StatementContext;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.file.FileWrites;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sqlrules.check.KeyedRow;
import dev.fencing.sqlrules.check.StatementRole;
import dev.fencing.sqlrules.context.DeletedKeys;
import dev.fencing.sqlrules.context.ProtocolCollector;
import dev.fencing.sqlrules.message.SchemaMessages;
import dev.fencing.sqlrules.parse.BindParameters;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reports the code by which two jobs get the same key. Both count their epochs from the start, so a stale worker of the
 * one passes its claim check on the other.
 *
 * <pre>{@code
 * jobs.delete(order.id());   // a worker may still hold epoch 1
 * jobs.insert(order.id());   // reported: the next claim gets epoch 1 again
 * }</pre>
 *
 * <p>The proof of a claim check assumes that each epoch of a key is issued once. This check looks for evidence against
 * that assumption, and does not prove it. Tables with a ticket are skipped, because a random value does not start
 * again.
 */
public final class RepeatedKeyCheck {

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final ProgramIndex module;
    private final DeclaredSql declared;
    private final ClaimSteps steps;
    private final MethodSummaries summaries;
    private final ProtocolCollector protocols;

    public RepeatedKeyCheck(
            OrmAnalysis orm,
            DeclaredSql declared,
            EntityQueries queries,
            MethodSummaries summaries,
            ProtocolCollector protocols) {
        this.orm = orm;
        this.graph = orm.graph();
        this.module = graph.module();
        this.declared = declared;
        this.steps = new ClaimSteps(declared, orm.declarations(), queries, summaries);
        this.protocols = protocols;
        this.summaries = summaries;
    }

    public void check(SourceFile file, List<MethodState> bodies, FileFindings findings) {
        if (orm.declarations().claims().stream().allMatch(ClaimTable::hasTicket)) {
            return;
        }
        FileWrites places = new FileWrites(orm, file);
        for (MethodState body : bodies) {
            for (SqlUse use : body.uses()) {
                body.place()
                        .member()
                        .filter(member -> member.hasBody() && use.isRun())
                        .ifPresent(member -> bounded(() -> {
                            if (use.generated().isPresent()) {
                                places.at(use.at()).ifPresent(call -> checkGenerated(call, findings));
                            } else {
                                checkStatement(member, use, StatementContext.of(body, use), findings);
                            }
                        }));
            }
        }
        graph.members(file).stream()
                .filter(member -> !member.hasBody())
                .forEach(member -> bounded(() -> declared.uses(module.methods().callee(member))
                        .forEach(use -> checkStatement(member, use, WriteContext.NONE, findings))));
        Known.in(file)
                .forEach(type -> Entities.of(module)
                        .of(type.type().qualifiedName())
                        .ifPresent(entity -> tableOf(entity).ifPresent(table -> checkId(entity, table, findings))));
    }

    /** This check looks for evidence against an assumption, so one that runs out of steps has found none. */
    private static void bounded(Runnable check) {
        new Budget().attempt(check);
    }

    private void checkStatement(Member member, SqlUse use, WriteContext context, FileFindings findings) {
        for (KeyedRow row : steps.in(use, context, KeyedRow::in).distinct().toList()) {
            ClaimTable table = Entities.of(module).all().stream()
                    .filter(each -> use.language() == Operation.Language.ENTITIES
                            && each.name().equalsIgnoreCase(row.table().name().name()))
                    .flatMap(each -> tableOf(each).stream())
                    .findFirst()
                    .orElse(row.table());
            List<Set<String>> key = IntStream.range(0, row.key().size())
                    .mapToObj(i -> origins(
                            member, use, table.keyColumns().get(i), row.key().get(i)))
                    .toList();
            if (row.isInsert()) {
                checkInsert(member, use.at(), table, key, findings);
            } else {
                protocols.keysOf(table.name()).addHeld(key);
            }
        }
    }

    private Set<String> origins(Member member, SqlUse use, String column, KeyedRow.Part part) {
        KeyOrigins origins = new KeyOrigins(graph, column);
        if (part.parameter().isEmpty()) {
            origins.add(part.literal().orElse("a query"));
            return origins.names();
        }
        StatementRole.Bind bind = part.parameter().get();
        declared.texts(use)
                .limit(1)
                .flatMap(text -> use.bound(bind.name(), bind.ordinal(), BindParameters.in(text)).stream())
                .flatMap(bound -> valuesAt(member, bound.at(), bind))
                .forEach(value -> {
                    String property = Names.property(Names.simple(bind.name()).replace("()", ""));
                    boolean isObject = module.field(
                                    graph.body(value.member()).type(value.at()).name(), property)
                            .isPresent();
                    origins.follow(value, isObject ? List.of(property) : List.of());
                });
        return origins.names();
    }

    /** A value is bound at an expression, or at the parameter of a mapper's method. */
    private Stream<Mention> valuesAt(Member member, Span at, StatementRole.Bind bind) {
        int position = member.method().parameters().stream()
                .map(Parameter::span)
                .toList()
                .indexOf(at);
        return position >= 0
                ? graph.arguments(member, position)
                : graph.positions(member.in().file())
                        .around(at)
                        .filter(Member::hasBody)
                        .flatMap(each -> summaries
                                .body(module.methods().callee(each))
                                .flatMap(body -> new BoundValueTracer(body).traced())
                                .flatMap(values -> values.argumentAt(at))
                                .stream()
                                .flatMap(value -> within(each, value, bind)));
    }

    /** One argument may hold all values, as an array or a map. */
    private Stream<Mention> within(Member member, Expression argument, StatementRole.Bind bind) {
        TypedBody body = graph.body(member);
        if (body.syntax().initialValue(argument).orElse(argument) instanceof Expression.Array all) {
            return all.elements().stream().skip(bind.ordinal()).limit(1).map(each -> new Mention(member, each));
        }
        List<Mention> entries = Containers.isValue(body.type(argument).name())
                ? List.of()
                : entries(
                        member,
                        Stream.concat(
                                body.syntax().ingredients(argument),
                                body.syntax().usesOf(argument).flatMap(use -> body.syntax().calledOn(use).stream())),
                        bind.name());
        return entries.isEmpty() ? Stream.of(new Mention(member, argument)) : entries.stream();
    }

    /** Returns the arguments that follow a name, as in {@code put("id", id)}. */
    private List<Mention> entries(Member member, Stream<? extends Expression> code, String name) {
        return code.filter(each -> each instanceof Expression.Call || each instanceof Expression.New)
                .map(each -> graph.body(member).syntax().asCall(each).arguments())
                .flatMap(all -> IntStream.range(1, all.size())
                        .filter(i -> all.get(i - 1) instanceof Expression.Text text
                                && text.text().text().equals(name))
                        .mapToObj(all::get))
                .map(each -> new Mention(member, each))
                .toList();
    }

    private void checkGenerated(Mention at, FileFindings findings) {
        if (!(at.at() instanceof Expression.Call call)) {
            return;
        }
        TypedBody body = graph.body(at.member());
        Entities.of(module)
                .ofRows(orm.savedType(body, call))
                .ifPresent(entity -> tableOf(entity).ifPresent(table -> {
                    List<Set<String>> key = table.keyColumns().stream()
                            .map(column -> origins(body, call, entity, column))
                            .toList();
                    if (ManagedEntities.deletes(call.name())) {
                        protocols.keysOf(table.name()).addHeld(key);
                    } else if (ManagedEntities.onlyInserts(call.name())
                            || ManagedEntities.insertsOrUpdates(call.name())) {
                        checkInsert(at.member(), call.span(), table, key, findings);
                    }
                }));
    }

    private Set<String> origins(TypedBody body, Expression.Call call, Entity entity, String column) {
        KeyOrigins origins = new KeyOrigins(graph, column);
        String attribute = Entities.of(module).attribute(entity, column);
        if (ManagedEntities.deletes(call.name())) {
            call.arguments()
                    .forEach(each -> origins.follow(
                            new Mention(body.member(), each),
                            graph.isApplication(body.type(each).name()) ? List.of(attribute) : List.of()));
        } else {
            module.field(entity.className(), attribute)
                    .ifPresent(field -> InsertingSaves.valuesOf(orm, body.member(), call, entity, field)
                            .forEach(each -> origins.follow(each, List.of())));
        }
        return origins.names();
    }

    private void checkInsert(Member member, Span at, ClaimTable table, List<Set<String>> key, FileFindings findings) {
        if (SharedCounters.isUsedFor(table.name(), module)) {
            protocols.keysOf(table.name()).addSharedCounter();
        }
        DeletedKeys.Reuse reuse = key.contains(Set.of())
                ? DeletedKeys.Reuse.NEVER
                : protocols.keysOf(table.name()).ofInsert(member.in().file().path() + ":" + at.start(), key);
        if (reuse == DeletedKeys.Reuse.NEVER) {
            return;
        }
        boolean isShown = reuse == DeletedKeys.Reuse.SHOWN || (!table.hasStatus() && preparesClaim(member));
        findings.add(
                member,
                isShown ? Rule.EpochReset : Rule.RepeatedKey,
                at,
                table.name(),
                (isShown
                                ? "This inserts a deleted key into " + table.name() + " again."
                                : "Rows of " + table.name()
                                        + " are deleted, and this insert may be given the key of one.")
                        + " Its " + table.epochColumn()
                        + " then starts again, so a stale worker of the deleted row can pass its claim check.",
                "Let each claim set " + table.epochColumn()
                        + " to the next value of a named sequence, which starts above all stored epochs."
                        + (graph.module().methods().callee(member).claims()
                                ? " An identity column must be GENERATED BY DEFAULT for that."
                                : ""));
    }

    /** Whether a method makes the row of a lock on the way to taking it. */
    private boolean preparesClaim(Member member) {
        return Links.of(graph).above(Stream.of(member)).stream()
                .anyMatch(each -> module.methods().callee(each).claims());
    }

    /** Beside a single {@code @Id}, only the schema can tell whether another column is unique too. */
    private void checkId(Entity entity, ClaimTable table, FileFindings findings) {
        List<KnownField> fields = orm.entities().keyFields(entity);
        List<Attribute> parts = fields.stream()
                .flatMap(field -> orm.entities().isEmbeddable(module.typeOf(field))
                        ? module.hierarchyOf(module.typeOf(field)).flatMap(Known::fields)
                        : Stream.of(field))
                .map(field -> Attribute.of(module, field))
                .filter(Attribute::isPersistent)
                .toList();
        List<String> columns = parts.stream().map(each -> each.column(module)).toList();
        boolean keyIsPartOfId = !table.declaredKey().isEmpty()
                && columns.containsAll(table.declaredKey())
                && !table.declaredKey().containsAll(columns);
        // A generated column may be unique by itself.
        if (keyIsPartOfId
                && parts.stream()
                        .noneMatch(each -> each.annotation("GeneratedValue").isPresent())) {
            Known in = entity.in();
            findings.add(
                    findings.allowances(in.type().annotations(), in),
                    new Problem(
                                    Rule.RepeatedKey,
                                    in.type().annotations().stream()
                                            .map(Annotation::span)
                                            .findFirst()
                                            .orElse(in.type().span()),
                                    Optional.of(table.name().toString()),
                                    SchemaMessages.keyNotUnique(table, columns).message(),
                                    Optional.of(
                                            "Declare all of these columns as keyColumns, and compare them in each claim check."))
                            .in(in.file()));
        }
    }

    private Optional<ClaimTable> tableOf(Entity entity) {
        return entity.rows().stream()
                .flatMap(each -> orm.declarations().claim(each).stream())
                .filter(each -> !each.hasTicket())
                .findFirst();
    }
}
