package dev.fencing.java.checks.entities;

import dev.fencing.finding.Rule;
import dev.fencing.java.flow.evaluation.ExpressionEvaluator;
import dev.fencing.java.flow.models.mybatis.InheritedWrites;
import dev.fencing.java.flow.models.orm.ImplicitWrites;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.libraries.EntityMapping;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.SqlAnnotations;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.mapping.FencedEntities.EpochMapping;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.reporting.fixes.OrmMessages;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sqlrules.message.Messages;
import dev.fencing.sqlrules.parse.StatementKinds;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks entity mappings, and records the writes of derived repository methods. */
public record EntityCheck(ProgramIndex module, Declarations declarations) {

    private static final Set<String> CASCADES =
            Set.of("ALL", "REMOVE", "MERGE", "DELETE", "DELETE_ORPHAN", "SAVE_UPDATE");

    /** Checks an entity of a table with an epoch column. {@code flushed} is whether it has a fenced custom update. */
    public void type(MethodState body, Known known, boolean flushed) {
        Optional<Entity> entity = Entities.of(module).of(known.type().qualifiedName());
        Optional<FencedTable> table = entity.flatMap(this::withEpoch);
        if (table.isEmpty() || !entity.get().tracked() || flushed) {
            return;
        }
        FencedEntities entities = new FencedEntities(module, declarations);
        boolean writesEpoch = entities.epochMapping(entity.get(), table.get()) == EpochMapping.WRITABLE;
        boolean isDynamic = FencedEntities.updatesDynamically(entity.get());
        // A request then writes only what it has changed, and a job's change is reported where it is made.
        if ((isDynamic && !writesEpoch) || entities.isForLockedLoad(entity.get(), table.get())) {
            return;
        }
        String name = table.get().name().toString();
        String message = writesEpoch
                ? known.type().name() + " maps the epoch column of " + name
                        + " as writable, so saving it can restore an old epoch."
                : "Hibernate writes every column of a changed " + known.type().name()
                        + ", so an edit can undo what a job has written to " + name + ".";
        String fix = writesEpoch
                ? OrmMessages.mapEpoch(table.get(), List.of(entity.get()))
                : OrmMessages.updateDynamically(entity.get());
        body.problems()
                .add(new Problem(
                        Rule.MutableFencedEntity,
                        annotationOf(known, module),
                        Optional.of(name),
                        message,
                        Optional.of(fix)));
    }

    /** Returns where a finding about a whole entity is reported. */
    static Span annotationOf(Known entity, ProgramIndex module) {
        return entity.type().annotations().stream()
                .filter(each -> EntityMapping.isEntity(module.qualified(each.type(), entity)))
                .findFirst()
                .map(Annotation::span)
                .orElse(entity.type().span());
    }

    /** Reports a cascade to a table with an epoch column. Other cascades are checked where the parent is written. */
    public void relation(MethodState body, List<Annotation> annotations, String type, List<String> arguments) {
        for (Annotation annotation : annotations) {
            boolean passes = EntityMapping.isRelation(body.qualified(annotation.type()))
                    && (cascades(annotation, "cascade")
                            || Attribute.constants(annotation, "orphanRemoval").contains("true")
                            || annotations.stream()
                                    .filter(each -> EntityMapping.isCascade(body.qualified(each.type())))
                                    .anyMatch(each -> cascades(each, "value")));
            if (!passes) {
                continue;
            }
            Stream<String> targets = Stream.concat(
                    annotation.value("targetEntity").stream()
                            .filter(Expression.ClassLiteral.class::isInstance)
                            .map(each -> ((Expression.ClassLiteral) each).type()),
                    arguments.isEmpty() ? Stream.of(type) : arguments.stream());
            targets.map(body::qualified)
                    .flatMap(each -> Entities.of(module).of(each).flatMap(this::withEpoch).stream())
                    .map(table -> table.name().toString())
                    .findFirst()
                    .ifPresent(table -> body.problems()
                            .add(new Problem(
                                    Rule.IndirectWrite,
                                    annotation.span(),
                                    Optional.of(table),
                                    cascadeMessage(table),
                                    Optional.of(Messages.keepIndirectWrite(table)))));
        }
    }

    public static String cascadeMessage(String table) {
        return "This association cascades to the fenced table " + table + " without an epoch predicate.";
    }

    private static boolean cascades(Annotation annotation, String element) {
        return Attribute.constants(annotation, element).stream().anyMatch(CASCADES::contains);
    }

    /** Hibernate 7 rejects an update query of an immutable entity when the application starts. */
    public void updates(MethodState body) {
        for (SqlUse use : body.uses()) {
            if (use.language() == Operation.Language.ENTITIES) {
                updatedEntities(use)
                        .flatMap(name -> new FencedEntities(module, declarations)
                                .all().stream()
                                        .filter(entity -> !entity.tracked()
                                                && entity.name().equals(name)))
                        .flatMap(entity -> entity.rows().stream())
                        .flatMap(table -> declarations.fenced(table).stream())
                        .filter(table ->
                                !table.hasEpochColumn() || module.classPath().exists(ManagedEntities.HIBERNATE_7))
                        .forEach(table -> body.problems()
                                .add(new Problem(
                                        Rule.MutableFencedEntity,
                                        use.at(),
                                        Optional.of(table.name().toString()),
                                        "Hibernate 7 rejects this update, because the entity is @Immutable.",
                                        Optional.of(
                                                table.hasEpochColumn()
                                                        ? OrmMessages.NATIVE_UPDATE
                                                        : OrmMessages.MUTABLE))));
            }
        }
    }

    /** Returns the entity names, as written, that a JPQL or HQL string updates. */
    private Stream<String> updatedEntities(SqlUse use) {
        return Expansion.of(use.text()).stream()
                .map(Alternative::atUse)
                .filter(text -> text.text().toLowerCase(Locale.ROOT).contains("update"))
                .flatMap(text -> StatementKinds.updatedNames(module.sql().parse(text)).stream());
    }

    /** Records the write of a repository method whose statement is derived from its name or annotation. */
    public void derived(ExpressionEvaluator evaluator, Known known, Method method) {
        if (method.annotations().stream()
                .anyMatch(
                        each -> LibraryTypes.isWriteAnnotation(evaluator.body().qualified(each.type())))) {
            List<String> entities = method.parameters().stream()
                    .flatMap(each -> Stream.concat(Stream.of(each.type().replace("[]", "")), each.arguments().stream()))
                    .map(evaluator.body()::qualified)
                    .filter(type -> Entities.of(module).of(type).isPresent())
                    .toList();
            (entities.isEmpty() ? List.of(known.type().qualifiedName()) : entities)
                    .forEach(type -> new ImplicitWrites(evaluator.body(), evaluator)
                            .own(StaticType.of(type), method.span(), method.name()));
            return;
        }
        boolean derived = known.isInterface()
                && method.body().isEmpty()
                && LibraryTypes.isDerivedWrite(
                        module.withSupertypes(known.type().qualifiedName()),
                        method.name(),
                        new Repositories(module).isAssumed(known.type().qualifiedName()))
                && method.annotations().stream()
                        .noneMatch(
                                each -> SqlAnnotations.holding(evaluator.body().qualified(each.type()), false)
                                        .isPresent());
        if (derived && !new InheritedWrites(module).isImplemented(known, method)) {
            new ImplicitWrites(evaluator.body(), evaluator)
                    .own(StaticType.of(known.type().qualifiedName()), method.span(), method.name());
        }
    }

    private Optional<FencedTable> withEpoch(Entity entity) {
        return entity.tables().stream()
                .flatMap(each -> declarations.fenced(each).stream())
                .filter(FencedTable::hasEpochColumn)
                .findFirst();
    }
}
