package dev.fencing.code.checks;

import dev.fencing.code.dataflow.ExpressionEvaluator;
import dev.fencing.code.library.EntityMapping;
import dev.fencing.code.library.MyBatisPlus;
import dev.fencing.code.library.SpringData;
import dev.fencing.code.library.SqlAnnotations;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.orm.ImplicitWrites;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Problem;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.rule.Rule;
import dev.fencing.table.Declarations;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a provider writes by itself: changed entities, entities behind others, and what a repository's method is called.
 */
public final class EntityCheck {

    private static final Set<String> PASSED_ON =
            Set.of("ALL", "REMOVE", "MERGE", "DELETE", "DELETE_ORPHAN", "SAVE_UPDATE");

    public static final String KEEP_APART =
            "Leave out the cascade and orphanRemoval, and write the rows by statements that carry the epoch.";

    private final ProgramIndex module;
    private final Declarations declarations;

    EntityCheck(ProgramIndex module, Declarations declarations) {
        this.module = module;
        this.declarations = declarations;
    }

    /**
     * {@code flushed} is whether the statement by which the provider writes a changed entity is written out, and
     * fenced.
     */
    public void type(MethodState body, Known known, boolean flushed) {
        Optional<Entity> entity = Entities.of(module).of(known.type().qualifiedName());
        Optional<String> table = entity.flatMap(this::fenced);
        if (table.isPresent() && entity.get().tracked() && !flushed) {
            Span at = known.type().annotations().stream()
                    .filter(each -> EntityMapping.isEntity(body.qualified(each.type())))
                    .findFirst()
                    .map(Annotation::span)
                    .orElse(known.type().span());
            body.problems()
                    .add(new Problem(
                            Rule.MutableFencedEntity,
                            at,
                            table,
                            "The provider writes each changed "
                                    + known.type().name() + " to the fenced table " + table.get()
                                    + " by itself, without the epoch of the claim.",
                            Optional.of("Change it only in a fenced transaction, with guards installed, and say so with"
                                    + " @UnfencedWriteAllowed. Use Hibernate's @Immutable only if nothing changes"
                                    + " the entity: it discards changes without an error.")));
        }
    }

    /** A relation that hands on to a fenced entity what is done to the one that holds it. */
    void relation(MethodState body, List<Annotation> annotations, String type, List<String> arguments) {
        for (Annotation annotation : annotations) {
            boolean passes = EntityMapping.isRelation(body.qualified(annotation.type()))
                    && (passesOn(annotation.value("cascade"))
                            || isTrue(annotation.value("orphanRemoval"))
                            || annotations.stream()
                                    .filter(each -> EntityMapping.isCascade(body.qualified(each.type())))
                                    .anyMatch(each -> passesOn(each.value("value"))));
            if (!passes) {
                continue;
            }
            Stream<String> targets = Stream.concat(
                    annotation.value("targetEntity").stream()
                            .filter(Expression.ClassLiteral.class::isInstance)
                            .map(each -> ((Expression.ClassLiteral) each).type()),
                    arguments.isEmpty() ? Stream.of(type) : arguments.stream());
            targets.map(body::qualified)
                    .flatMap(each -> Entities.of(module).of(each).flatMap(this::fenced).stream())
                    .findFirst()
                    .ifPresent(table -> body.problems()
                            .add(new Problem(
                                    Rule.IndirectWrite,
                                    annotation.span(),
                                    Optional.of(table),
                                    handedOn(table),
                                    Optional.of(KEEP_APART))));
        }
    }

    /** What is wrong with a relation to the rows of a table. */
    public static String handedOn(String table) {
        return "What is done to this entity is handed on to the rows of the fenced table " + table
                + ", without the epoch of the claim.";
    }

    private static boolean passesOn(Optional<Expression> cascade) {
        Function<Expression, String> name = each -> each instanceof Expression.Select select
                ? select.name()
                : each instanceof Expression.Name simple ? simple.name() : "";
        return cascade.map(value -> value instanceof Expression.Array array ? array.elements() : List.of(value))
                .filter(all -> all.stream().map(name).anyMatch(PASSED_ON::contains))
                .isPresent();
    }

    private static boolean isTrue(Optional<Expression> value) {
        return value.filter(each -> each instanceof Expression.Value literal
                        && literal.asWritten().equals("true"))
                .isPresent();
    }

    /** A method of a repository that is only declared, and runs by its name. */
    void derived(ExpressionEvaluator evaluator, Known known, Method method) {
        if (method.annotations().stream()
                .anyMatch(each ->
                        SpringData.isLifecycleAnnotation(evaluator.body().qualified(each.type())))) {
            List<String> entities = method.parameters().stream()
                    .flatMap(each -> Stream.concat(Stream.of(each.type().replace("[]", "")), each.arguments().stream()))
                    .map(evaluator.body()::qualified)
                    .filter(type -> Entities.of(module).of(type).isPresent())
                    .toList();
            (entities.isEmpty() ? List.of(known.type().qualifiedName()) : entities)
                    .forEach(type ->
                            new ImplicitWrites(evaluator.body(), evaluator).own(type, method.span(), method.name()));
            return;
        }
        boolean derived = known.type().kind() == TypeDeclaration.Kind.INTERFACE
                && method.body().isEmpty()
                && isRunByName(known, method.name())
                && method.annotations().stream()
                        .noneMatch(
                                each -> SqlAnnotations.holding(evaluator.body().qualified(each.type()), false)
                                        .isPresent());
        if (derived) {
            new ImplicitWrites(evaluator.body(), evaluator)
                    .own(known.type().qualifiedName(), method.span(), method.name());
        }
    }

    private boolean isRunByName(Known repository, String method) {
        boolean mapper = module.withSupertypes(repository.type().qualifiedName()).stream()
                .anyMatch(MyBatisPlus::isRepository);
        return mapper ? MyBatisPlus.writes(method) : SpringData.removes(method) || SpringData.writes(method);
    }

    private Optional<String> fenced(Entity entity) {
        return entity.tables().stream()
                .flatMap(each -> declarations.fenced(each).stream())
                .map(each -> each.name().toString())
                .findFirst();
    }
}
