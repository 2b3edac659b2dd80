package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.TextExpression;
import java.util.Optional;
import java.util.function.Function;

/** Evaluates the accessors of constant enums and records. */
record ConstantObjects(MethodState body, ExpressionEvaluator evaluator) {

    /** Evaluates {@code Statement.CLEAR.sql()} and {@code Table.AUDIT.name()}. */
    Optional<Value> getter(Expression.Call call) {
        if (!call.arguments().isEmpty() || call.receiver().isEmpty()) {
            return Optional.empty();
        }
        Expression object = call.receiver().get();
        return constant(object)
                .filter(each -> call.name().equals("name") && isEnumConstant(each))
                .map(each -> name(each, call))
                .or(() -> component(object, type -> returnedField(type, call.name()), call.span()));
    }

    /** Evaluates {@code Statement.CLEAR.sql}. */
    Optional<Value> field(Expression.Select select) {
        return component(select.target(), type -> Optional.of(select.name()), select.span());
    }

    /** Evaluates the enum constant in {@code "DELETE FROM " + Table.AUDIT}, unless it may override {@code toString}. */
    Optional<Value> asString(Expression object) {
        return constant(object)
                .filter(each -> isEnumConstant(each)
                        && creation(each).isPresent()
                        && body.methods().of(each.in(), "toString").isEmpty())
                .map(each -> name(each, object));
    }

    private static Value name(KnownField constant, Expression use) {
        return new Value.Text(
                TextExpression.literal(constant.field().name(), use.span().start()));
    }

    private static boolean isEnumConstant(KnownField field) {
        return field.in().isEnum()
                && field.field().type().equals(field.in().type().name());
    }

    private Optional<KnownField> constant(Expression expression) {
        return body.types().field(expression).filter(found -> found.field().isFinal());
    }

    private static Optional<Expression.New> creation(KnownField constant) {
        return constant.field().initializer().orElse(null) instanceof Expression.New created
                        && created.body().isEmpty()
                ? Optional.of(created)
                : Optional.empty();
    }

    /** Returns a field of a constant. An unknown value of an enum has the field of any of its constants. */
    private Optional<Value> component(Expression object, Function<Known, Optional<String>> field, Span use) {
        return constant(object)
                .flatMap(each -> component(each, field, use))
                .or(() -> Value.DeclaredText.anyOf(
                        body.types().of(object).flatMap(body.module()::type).filter(Known::isEnum).stream()
                                .flatMap(Known::fields)
                                .filter(ConstantObjects::isEnumConstant)
                                .map(each -> component(each, field, use).orElseGet(Value::unknown))
                                .toList()));
    }

    private Optional<Value> component(KnownField constant, Function<Known, Optional<String>> field, Span use) {
        Optional<Expression.New> created = creation(constant);
        Optional<Known> type =
                created.flatMap(each -> body.module().type(body.module().qualified(each.type(), constant.in())));
        return type.flatMap(field)
                .flatMap(name -> body.module().field(type.orElseThrow().type().qualifiedName(), name))
                .filter(FieldValues::isText)
                .flatMap(found -> evaluator
                        .fields()
                        .component(
                                constant,
                                type.orElseThrow(),
                                created.orElseThrow().arguments(),
                                found.field().name(),
                                use.start()));
    }

    Optional<String> returnedField(Known type, String getter) {
        Optional<Method> declared = body.methods().of(type, getter).stream()
                .filter(each -> each.parameters().isEmpty())
                .findFirst();
        return declared.isEmpty()
                ? Optional.of(type.isRecord() ? getter : Names.property(getter))
                : declared.flatMap(Trees::onlyResult).map(ConstantObjects::ownName);
    }

    private static String ownName(Expression expression) {
        return expression instanceof Expression.Select select && !Trees.isThis(select.target())
                ? ""
                : Trees.nameOf(expression);
    }
}
