package dev.fencing.java.flow.models.generated;

import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Operation.Language;
import dev.fencing.java.libraries.QueryDsl;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Value.Fragment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Maps QueryDSL's generated classes, such as {@code QInventory}, to entities or tables. They often have no source, and
 * are then recognised by name.
 */
public record QueryPaths(MethodState body) {

    /** An entity or a table that a statement is of. */
    public record Root(String name, Language language) {}

    /** Whether an expression represents an entity or table, known or not. */
    public boolean isPath(Expression expression) {
        return type(expression).isPresent();
    }

    /** Returns the entity or table that an expression represents. */
    public Optional<Root> root(Expression expression) {
        Optional<String> type = type(expression);
        boolean own = type.filter(
                        each -> QueryDsl.isOwn(each) && body.module().type(each).isEmpty())
                .isPresent();
        return own
                ? body.types().elements(expression).stream()
                        .flatMap(each -> Entities.of(body.module()).of(each).stream())
                        .map(entity -> new Root(entity.name(), Language.ENTITIES))
                        .findFirst()
                : type.map(this::of);
    }

    private Root of(String generated) {
        String name = Names.simple(generated).replaceFirst("^Q", "");
        boolean table = QueryDsl.isTable(body.module().withSupertypes(generated));
        Optional<Entity> entity = table ? Optional.empty() : entity(generated, name.replace('_', '.'));
        return entity.map(known -> new Root(known.name(), Language.ENTITIES))
                .orElseGet(() -> new Root(
                        body.module()
                                .type(generated)
                                .flatMap(QueryPaths::nameOf)
                                .orElseGet(() -> Names.snakeCase(name)),
                        Language.SQL));
    }

    /** The class that another one was generated from, which usually lies beside it. */
    private Optional<Entity> entity(String generated, String name) {
        Entities entities = Entities.of(body.module());
        int dot = generated.lastIndexOf('.');
        String beside = dot < 0 ? body.qualified(name) : generated.substring(0, dot + 1) + name;
        return entities.of(beside)
                .or(() -> entities.all().stream()
                        .filter(each -> each.in().type().name().equals(Names.simple(name)))
                        .findFirst());
    }

    /** {@code super(QInventory.class, forVariable(variable), "app", "inventory")}, as is generated from a table. */
    private static Optional<String> nameOf(Known generated) {
        return generated.type().methods().stream()
                .flatMap(method -> Trees.find(method, Expression.Call.class))
                .filter(call -> call.name().equals("super") && call.arguments().size() == 4)
                .flatMap(call -> call.arguments().get(3) instanceof Expression.Text table
                        ? Stream.of(table.text().text())
                        : Stream.empty())
                .findFirst();
    }

    /**
     * An attribute or column, as {@code inventory.writerEpoch}; one of another entity with the path that leads there.
     */
    Optional<Fragment> column(Expression expression) {
        StringBuilder path = new StringBuilder();
        Expression at = expression;
        while (at instanceof Expression.Select select
                && !Trees.isThis(select.target())
                && body.types().named(select.target()).isEmpty()) {
            path.insert(0, path.isEmpty() ? select.name() : select.name() + ".");
            at = select.target();
        }
        return path.isEmpty()
                ? Optional.empty()
                : root(at).map(root -> {
                    String name =
                            root.language() == Language.ENTITIES ? path.toString() : Names.snakeCase(path.toString());
                    Fragment column = Fragment.of(name, expression.span());
                    return new Fragment(column.text(), Map.of(), Optional.empty(), Optional.of(column.text()));
                });
    }

    private Optional<String> type(Expression expression) {
        return body.types().of(expression).filter(this::isGenerated).or(() -> ofConstant(expression));
    }

    /** Returns the class of a default instance such as {@code QInventory.inventory}. */
    private Optional<String> ofConstant(Expression expression) {
        if (expression instanceof Expression.Select select) {
            return body.types().named(select.target()).filter(this::isGenerated);
        }
        return expression instanceof Expression.Name name
                        && body.syntax().variable(name).isEmpty()
                ? body.names().staticOwners(name.name()).stream()
                        .filter(this::isGenerated)
                        .findFirst()
                : Optional.empty();
    }

    private boolean isGenerated(String type) {
        List<String> supertypes = body.module().withSupertypes(type);
        return QueryDsl.isEntity(supertypes) || QueryDsl.isTable(supertypes) || isMissing(type);
    }

    private boolean isMissing(String type) {
        return Names.simple(type).matches("Q\\p{Lu}\\w*")
                && body.module().withSupertypes(type).size() == 1
                && body.module().type(type).isEmpty();
    }
}
