package dev.fencing.java.flow.evaluation;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.heuristics.SqlValues;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Creations;
import dev.fencing.java.program.types.Setters;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.TextExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the statement that an object received in its constructor or from a setter, as in
 * {@code execute(dialect.newest().getSql())}. The statement is checked where the object receives it.
 */
record StatementHolders(MethodState body, ExpressionEvaluator evaluator) {

    /** The strings that each method passes on. A method that is still being evaluated has none. */
    private record Strings(Map<Member, List<SqlUse>> byMethod) {}

    Optional<Value> getter(Expression.Call call) {
        if (!call.arguments().isEmpty()) {
            return Optional.empty();
        }
        return call.receiver()
                .flatMap(object -> read(
                        call, object, type -> new ConstantObjects(body, evaluator).returnedField(type, call.name())));
    }

    Optional<Value> field(Expression.Select select) {
        return read(select, select.target(), type -> Optional.of(select.name()));
    }

    private Optional<Value> read(Expression access, Expression object, Function<Known, Optional<String>> name) {
        if (!isExecuted(access)) {
            return Optional.empty();
        }
        ProgramIndex module = body.module();
        return body.types()
                .of(object)
                .flatMap(module::type)
                .flatMap(type -> name.apply(type)
                        .flatMap(field -> module.field(type.type().qualifiedName(), field))
                        .filter(found -> found.in().isSame(type)))
                .filter(field -> Names.isTextType(field.field().type()))
                .flatMap(field -> declaredText(access, object, field));
    }

    /** Only a whole statement has been checked where the object received it. */
    private Optional<Value> declaredText(Expression access, Expression object, KnownField field) {
        return statements(object, field)
                .filter(SqlValues::isWhole)
                .flatMap(Value.DeclaredText::textOf)
                .map(text -> new Value.DeclaredText(new TextExpression.Constant(
                        field.qualifiedName(), body.seen(access.span()).start(), text, false)));
    }

    /** The object may be any that a setter is called on, so what every call of one passes is a possible value. */
    private Optional<Value> statements(Expression object, KnownField field) {
        Optional<List<Mention>> created =
                new Creations(body.module()).of(new Mention(body.types().member(), object), field.in());
        Setters setters = new Setters(body.module());
        Optional<List<Mention>> set = created.isPresent() ? setters.arguments(field) : Optional.empty();
        if (set.isEmpty()) {
            return Optional.empty();
        }
        List<Value> values = new ArrayList<>();
        set.get().forEach(argument -> values.add(passed(argument.member(), argument.at())));
        for (Mention creation : created.orElseThrow()) {
            List<Value> arguments = ((Expression.New) creation.at())
                    .arguments().stream()
                            .map(argument -> passed(creation.member(), argument))
                            .toList();
            // An object that starts without a statement has only those of its setters.
            if (!arguments.isEmpty() || !setters.startsEmpty(field)) {
                values.add(evaluator
                        .fields()
                        .constructed(field.in(), arguments, field.field().name(), false));
            }
        }
        return Value.DeclaredText.anyOf(values);
    }

    /** Most getters return data, and following their objects would evaluate much of the module. */
    private boolean isExecuted(Expression access) {
        BodySyntax syntax = body.syntax();
        return syntax.withUses(access)
                .flatMap(use ->
                        syntax
                                .consumer(use)
                                .filter(sink -> sink.arguments().get(0).span().equals(use.span()))
                                .stream())
                .flatMap(sink -> body.callees().operations(sink).stream())
                .anyMatch(each -> each instanceof Operation.Runs || each instanceof Operation.Prepares);
    }

    private Value passed(Member method, Expression argument) {
        List<SqlUse> uses = strings(method);
        Budget.spend(uses.size());
        return uses.stream()
                .filter(use -> use.at().equals(argument.span()) && !use.is(SqlUse.Trait.MESSAGE))
                .map(SqlUse::text)
                .reduce(TextExpression::either)
                .<Value>map(Value.Text::new)
                .orElseGet(Value::unknown);
    }

    private List<SqlUse> strings(Member method) {
        Map<Member, List<SqlUse>> known = body.module()
                .shared(Strings.class, "", () -> new Strings(new HashMap<>()))
                .byMethod();
        if (known.putIfAbsent(method, List.of()) == null) {
            Budget.separately(() -> EvaluatedBody.of(body.module(), method.in(), method.method())
                            .body()
                            .uses())
                    .ifPresent(uses -> known.put(method, List.copyOf(uses)));
        }
        return known.getOrDefault(method, List.of());
    }
}
