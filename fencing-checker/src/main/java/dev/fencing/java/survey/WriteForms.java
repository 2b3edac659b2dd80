package dev.fencing.java.survey;

import dev.fencing.finding.SurveyedJob.Form;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.jobs.entities.InsertingSaves;
import dev.fencing.java.jobs.entities.ObjectChange;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.entities.SavingCalls;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.VersionedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.reporting.fixes.WriterAdvice;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sqlrules.parse.ParsedSql;
import dev.fencing.sqlrules.survey.SqlForms;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the survey the form of a write, apart from the row locks that its job holds. */
final class WriteForms {
    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final Map<String, List<Entity>> entities;

    WriteForms(OrmAnalysis orm) {
        this.orm = orm;
        this.graph = orm.graph();
        this.entities = Entities.of(graph.module()).all().stream()
                .flatMap(entity -> entity.rows().stream().map(table -> Map.entry(table.name(), entity)))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /** @param hasLoaded whether the job changes or saves an entity of the table that it has loaded */
    Form of(PathStep write, EarlierReads.Source source, boolean hasLoaded) {
        TableName table = write.reach().table().name();
        List<Form> ofSql = sqlOf(write).map(sql -> SqlForms.of(sql, table)).toList();
        Form form = ofSql.isEmpty() ? generated(write, source, hasLoaded) : SqlForms.riskiest(ofSql.stream());
        if (write.at() instanceof Expression.Call call
                && form != Form.INSERTS
                && testsStateInWrapper(graph.body(write.member()), call)) {
            return Form.CONDITIONAL;
        } else if (form == Form.DELETES_BY_KEY && source != EarlierReads.Source.OTHER) {
            return source == EarlierReads.Source.RESELECTED ? Form.DELETES_RESELECTED : Form.DELETES_READ;
        }
        return form == Form.SAVES_LOADED && isVersioned(table) ? Form.VERSIONED : form;
    }

    /**
     * Returns the names by which a write addresses its table: those in its SQL, or else those of the table's entities.
     */
    List<TableName> namesOf(PathStep write) {
        TableName table = write.reach().table().name();
        List<TableName> inSql = sqlOf(write)
                .flatMap(sql -> sql.writes().stream())
                .flatMap(each -> Target.tableOf(each).stream())
                .filter(table::matches)
                .toList();
        List<TableName> mapped = entitiesOf(table).stream()
                .flatMap(entity -> entity.rows().stream().map(row -> inSchemaOf(entity, row)))
                .filter(table::matches)
                .toList();
        // JPQL names an entity, which may have the name of its table.
        if (mapped.isEmpty() || inSql.stream().anyMatch(name -> name.schema().isPresent())) {
            return inSql.isEmpty() ? List.of(table) : inSql;
        }
        return mapped;
    }

    /** A table with a default name has no schema in the check's model, even if {@code @Table} gives it one. */
    private TableName inSchemaOf(Entity entity, TableName row) {
        return entity.in().type().annotations().stream()
                .filter(each -> each.is("Table") && row.schema().isEmpty())
                .flatMap(each -> graph.module().strings(each, "schema", entity.in()).stream())
                .flatMap(schema -> TableName.parse(schema + "." + row.name()).stream())
                .findFirst()
                .orElse(row);
    }

    private Stream<ParsedSql> sqlOf(PathStep write) {
        return write.own().stream()
                .flatMap(each -> each.statements().stream())
                .flatMap(each -> each.whole().stream())
                .map(graph.module().sql()::parse);
    }

    /**
     * The check keeps only those parts of a MyBatis-Plus wrapper that can prove a fence, so its SQL may lack a
     * condition, or the columns that an entity argument assigns.
     */
    private static boolean testsStateInWrapper(TypedBody body, Expression.Call write) {
        BodySyntax syntax = body.syntax();
        List<Expression.Call> steps = syntax.pipeline(write)
                .flatMap(syntax::ingredients)
                .flatMap(each ->
                        Stream.concat(Stream.of(each), syntax.usesOf(each).flatMap(use -> syntax.parent(use).stream())))
                .filter(each -> each instanceof Expression.Call || each instanceof Expression.New)
                .flatMap(each ->
                        each instanceof Expression.Call call ? syntax.pipeline(call) : Stream.of(syntax.asCall(each)))
                .toList();
        if (steps.stream()
                        .flatMap(each -> body.operations(each).stream())
                        .noneMatch(Operation.CreatesWrapper.class::isInstance)
                || steps.stream().anyMatch(each -> each.name().equals("or"))) {
            return false;
        }
        Set<String> assigned = steps.stream()
                .filter(each -> each.name().startsWith("set"))
                .map(each -> each.name().equals("set") ? column(each) : Names.property(each.name()))
                .collect(Collectors.toSet());
        return steps.stream()
                .filter(each -> !column(each).isEmpty())
                .anyMatch(each -> LibraryTypes.testsStateInWrapper(each.name(), assigned.contains(column(each))));
    }

    /** Returns the attribute that a step names first. A step that begins with a flag is optional, and names none. */
    private static String column(Expression.Call step) {
        Expression first = step.arguments().isEmpty() ? step : step.arguments().get(0);
        return first instanceof Expression.Reference getter
                ? Names.property(getter.name())
                : first instanceof Expression.Text name
                        ? Entities.camelCase(name.text().text())
                        : "";
    }

    boolean isVersioned(TableName table) {
        return entities.containsKey(table.name())
                && entitiesOf(table).stream()
                        .allMatch(entity -> new VersionedEntities(graph.module()).isVersioned(entity.className()));
    }

    private List<Entity> entitiesOf(TableName table) {
        return entities.getOrDefault(table.name(), List.of());
    }

    /** A library generates the statement from the name of its method, or of a repository's. */
    private Form generated(PathStep write, EarlierReads.Source source, boolean hasLoaded) {
        if (LikelyStores.isChange(write)) {
            return changesOnlySaved(write) ? Form.INSERTS : Form.SAVES_LOADED;
        }
        TypedBody body = graph.body(write.member());
        if (!(write.at() instanceof Expression.Call || write.at() instanceof Expression.Reference)) {
            String name = write.member().method().name();
            return ManagedEntities.deletes(name) ? ofDelete(name, source) : Form.UNKNOWN;
        }
        Expression.Call call = body.syntax().asCall(write.at());
        String name = call.name();
        if (ManagedEntities.deletes(name)) {
            return name.startsWith("deleteAll") && call.arguments().isEmpty() && !name.contains("By")
                    ? Form.UNCONDITIONAL
                    : ofDelete(name, source);
        } else if (name.startsWith("update") || name.contains("OrUpdate")) {
            return hasLoaded ? Form.SAVES_LOADED : Form.BY_KEY;
        } else if (name.startsWith("insert")
                || name.startsWith("persist")
                || ManagedEntities.savesByInsert(graph.module().withSupertypes(body.owner(call)), name)) {
            return Form.INSERTS;
        } else if (hasLoaded) {
            return Form.SAVES_LOADED;
        } else if (LikelyStores.isCascade(write)) {
            return Form.INSERTS;
        } else if (!SavingCalls.saves(body, call) || !(name.startsWith("save") || name.equals("merge"))) {
            return Form.UNKNOWN;
        } else if (WriterAdvice.isGeneric(write) && source != EarlierReads.Source.OTHER) {
            // A helper for any entity does not show whether it gets the one that was read, or a new one made from it.
            return Form.UNKNOWN;
        }
        // A new object with an assigned id replaces the row that has this id, unless the id is new too.
        List<Entity> saved = entitiesOf(write.reach().table().name());
        return !saved.isEmpty() && saved.stream().allMatch(entity -> inserts(write.member(), call, entity))
                ? Form.INSERTS
                : Form.BY_KEY;
    }

    private boolean inserts(Member member, Expression.Call save, Entity entity) {
        // Spring Data goes by the version if there is one, and then inserts whatever the key is.
        if (save.name().startsWith("save") && orm.entities().nullVersion(entity).isPresent()) {
            return true;
        }
        return hasNewKey(member, save, entity)
                || (isKeyGenerated(entity) && !InsertingSaves.areGivenOldKey(orm, member, save, entity));
    }

    /**
     * Hibernate's own generators need no {@code @GeneratedValue}, and a callback may set the key just before the
     * insert.
     */
    private boolean isKeyGenerated(Entity entity) {
        List<KnownField> keys = orm.entities().keyFields(entity);
        return orm.entities().isInsertedWhenNew(entity)
                || keys.stream().anyMatch(this::hasGenerator)
                || graph.applicationTypes(entity.className())
                        .flatMap(Known::methods)
                        .filter(each -> Trees.hasAnnotation(each.method().annotations(), "PrePersist"))
                        .anyMatch(callback -> assigns(graph.body(callback), keys));
    }

    /** {@code @UuidGenerator} is known by its name, because its own annotations are unknown without a class path. */
    private boolean hasGenerator(KnownField key) {
        ProgramIndex module = graph.module();
        List<Annotation> annotations = Attribute.of(module, key).annotations();
        return Trees.hasAnnotation(annotations, "UuidGenerator")
                || annotations.stream()
                        .flatMap(each -> module.signature(module.qualified(each.type(), key.in())).stream())
                        .anyMatch(type -> Trees.hasAnnotation(type.type().annotations(), "IdGeneratorType"));
    }

    private static boolean assigns(TypedBody body, List<KnownField> fields) {
        return body.syntax().expressions().stream()
                .anyMatch(each -> each instanceof Expression.Assignment assignment
                        && body.field(assignment.target())
                                .filter(fields::contains)
                                .isPresent());
    }

    /** If no code is seen to assign the key, it may get any value. */
    private boolean hasNewKey(Member member, Expression.Call save, Entity entity) {
        return InsertingSaves.areSavedBy(orm, member, save, entity)
                && Budget.separately(() -> orm.entities().keyFields(entity).stream()
                                .anyMatch(key -> key.field().initializer().isPresent()
                                        || !InsertingSaves.valuesOf(orm, member, save, entity, key)
                                                .isEmpty()))
                        .orElse(false);
    }

    /** If the saved entity was not new, the call that saves it is a write of its own. */
    private boolean changesOnlySaved(PathStep change) {
        return orm.changesIn(change.member()).stream()
                .filter(site -> site.at().span().equals(change.at().span()))
                .allMatch(site -> site.origin().source() == ObjectChange.Source.SAVED);
    }

    /** A derived query such as {@code deleteByCreatedBefore} has its condition in its name. */
    private static Form ofDelete(String method, EarlierReads.Source source) {
        return method.contains("By") && !method.contains("Id") && source == EarlierReads.Source.OTHER
                ? Form.CONDITIONAL
                : Form.DELETES_BY_KEY;
    }
}
