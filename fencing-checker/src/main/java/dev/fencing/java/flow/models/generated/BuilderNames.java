package dev.fencing.java.flow.models.generated;

import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.QueryDsl;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Value.Fragment;
import dev.fencing.java.values.Variable;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sql.tables.TableName;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resolves the tables and columns of query builders, from generated classes or from strings.
 *
 * <p>A generated class states its name in {@code DSL.name}. It usually has no source, and the names of its constants
 * are used instead.
 */
public record BuilderNames(MethodState body, Evaluator evaluator) {

    /** Resolves a generated table, an alias, or a table that is named by a string. */
    public Optional<Fragment> table(Expression expression) {
        Optional<QueryPaths.Root> root = new QueryPaths(body).root(expression);
        if (root.isPresent()) {
            return Optional.of(ofTable(root.get().name(), expression.span()));
        }
        Optional<Fragment> variable = variable(expression).or(() -> constantPart(expression));
        if (variable.isPresent()) {
            return variable;
        }
        if (expression instanceof Expression.Call call && call.receiver().isPresent()) {
            return aliased(call).or(() -> part(evaluator.read(expression)));
        }
        Optional<String> type = body.types().of(expression);
        Optional<Known> generated = type.flatMap(body.module()::type);
        Optional<String> name = generated
                .flatMap(this::nameOf)
                .or(() -> constant(expression).map(each -> each.toLowerCase(Locale.ROOT)))
                .or(() -> type.filter(each -> generated.isEmpty() && looksLikeType(each))
                        .map(Names::simple)
                        .map(Names::snakeCase));
        return name.map(each -> ofTable(each, expression.span())).or(() -> part(evaluator.read(expression)));
    }

    private Optional<Fragment> variable(Expression expression) {
        return body.variables().find(expression).map(Variable::value).flatMap(BuilderNames::part);
    }

    /** {@code static final Table<?> STOCK = DSL.table("stock")} */
    private Optional<Fragment> constantPart(Expression expression) {
        boolean name = expression instanceof Expression.Name || expression instanceof Expression.Select;
        return name ? part(evaluator.read(expression)) : Optional.empty();
    }

    public static Optional<Fragment> part(Value value) {
        return value instanceof Fragment fragment ? Optional.of(fragment) : Optional.empty();
    }

    private static boolean looksLikeType(String type) {
        // The library's own types, such as Table<?>, may be any table.
        boolean general = type.startsWith("java.") || type.startsWith("org.jooq.") || QueryDsl.isOwn(type);
        return !general
                && !Names.simple(type).isEmpty()
                && Character.isUpperCase(Names.simple(type).charAt(0));
    }

    private static Fragment ofTable(String name, Span at) {
        Fragment table = Fragment.of(name, at);
        return new Fragment(table.text(), Map.of(), Optional.of(name), Optional.empty());
    }

    /** {@code INVENTORY.as("i")} */
    public Optional<Fragment> aliased(Expression.Call call) {
        if (!call.name().equals("as")
                || call.arguments().size() != 1
                || call.receiver().filter(this::looksGenerated).isEmpty()) {
            return Optional.empty();
        }
        return table(call.receiver().get()).flatMap(table -> aliased(call, table));
    }

    /** {@code table("inventory").as("i")} */
    public Optional<Fragment> aliased(Expression.Call call, Fragment table) {
        if (!call.name().equals("as") || call.arguments().size() != 1) {
            return Optional.empty();
        }
        Optional<String> alias = evaluator
                .read(call.arguments().get(0))
                .string()
                .flatMap(TableName::parse)
                .map(TableName::name);
        return alias.map(name -> {
            Fragment named = table.then(" AS " + name, call.span());
            return new Fragment(named.text(), Map.of(), alias, Optional.empty());
        });
    }

    /** A column of a table: {@code INVENTORY.WRITER_EPOCH}. */
    public Optional<Fragment> column(Expression expression) {
        Optional<Fragment> path = new QueryPaths(body).column(expression);
        if (path.isPresent()) {
            return path;
        }
        if (!(expression instanceof Expression.Select select)
                || constant(select).isEmpty()) {
            return Optional.empty();
        }
        Optional<Fragment> declared = constantPart(select);
        if (declared.isPresent()) {
            return declared;
        }
        Optional<Fragment> table = looksGenerated(select.target()) ? table(select.target()) : variable(select.target());
        if (table.isEmpty() || table.get().qualifier().isEmpty()) {
            return Optional.empty();
        }
        String name = body.types()
                .of(select.target())
                .flatMap(type -> body.module().field(type, select.name()))
                .flatMap(known -> nameIn(known.field()))
                .orElseGet(() -> select.name().toLowerCase(Locale.ROOT));
        Fragment column = Fragment.of(name, expression.span());
        Fragment qualified = Fragment.of(table.get().qualifier().get() + ".", expression.span())
                .then(column);
        return Optional.of(new Fragment(qualified.text(), Map.of(), Optional.empty(), Optional.of(column.text())));
    }

    /** Resolves a table or column that is named by a string or a metamodel attribute. */
    public Fragment named(Expression name, String prefix, Optional<Fragment> receiver) {
        Optional<Fragment> column = column(name);
        Fragment written = column.map(Fragment::unqualified)
                .or(() -> evaluator.read(name) instanceof Value.Text text
                        ? Optional.of(Fragment.of(text.text()))
                        : Optional.empty())
                .or(() -> name instanceof Expression.Select select
                        ? Optional.of(Fragment.of(select.name(), name.span()))
                        : part(evaluator.read(name)))
                .orElseGet(() -> Fragment.unknown(name.span()));
        Fragment last = written.unqualified();
        Fragment whole =
                prefix.isEmpty() ? written : Fragment.of(prefix, name.span()).then(last);
        Fragment path = receiver.filter(each -> !(each.text() instanceof TextExpression.Nothing))
                .map(each -> each.then(".", name.span()).then(whole))
                .orElse(whole);
        return new Fragment(path.text(), path.bound(), evaluator.read(name).string(), Optional.of(last.text()));
    }

    /** Whether an expression is a whole entity or table, whose attributes need no qualifier. */
    public boolean isPath(Expression expression) {
        return new QueryPaths(body).root(expression).isPresent();
    }

    /** Whether an expression is a constant, or a variable whose value is a table. */
    public boolean looksGenerated(Expression expression) {
        boolean text =
                body.types().hasType(expression, type -> type.equals("java.lang.String") || type.equals("String"));
        return !text
                && (constant(expression).isPresent() || variable(expression).isPresent() || isTable(expression));
    }

    private boolean isTable(Expression expression) {
        return body.types()
                .of(expression)
                .filter(type -> body.module().withSupertypes(type).stream()
                        .anyMatch(each -> each.equals("org.jooq.Table") || each.equals("org.jooq.impl.TableImpl")))
                .isPresent();
    }

    /** The last name of a constant, in capitals. */
    private static Optional<String> constant(Expression expression) {
        String name = Trees.nameOf(expression);
        return name.matches("\\p{Lu}[\\p{Lu}\\p{Digit}_]*") ? Optional.of(name) : Optional.empty();
    }

    /** Returns the table name in a generated class. */
    private Optional<String> nameOf(Known generated) {
        return generated.type().methods().stream()
                .filter(method -> method.name().equals("<init>"))
                .flatMap(method -> nameIn(method).stream())
                .findFirst();
    }

    /** Returns the name in {@code DSL.name("inventory")} within a field or constructor. */
    private static Optional<String> nameIn(Object member) {
        return Trees.find(member, Expression.Call.class)
                .filter(call -> call.name().equals("name") && call.arguments().size() == 1)
                .flatMap(call -> call.arguments().get(0) instanceof Expression.Text text
                        ? Stream.of(text.text().text())
                        : Stream.empty())
                .findFirst();
    }
}
