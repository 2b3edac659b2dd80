package dev.fencing.code.dataflow;

import dev.fencing.budget.Budget;
import dev.fencing.code.heuristics.SqlValues;
import dev.fencing.code.library.Operation;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.types.Creations;
import dev.fencing.code.types.Usages;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Value;
import dev.fencing.text.TextExpression;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the statement that an object received in its constructor, as in {@code execute(dialect.newest().getSql())}. The
 * statement is checked where the object is created.
 */
record StatementHolders(MethodState body, ExpressionEvaluator evaluator) {
    /** The methods that are being evaluated for the objects that they create. */
    private record Active(Set<Object> methods) {}

    Optional<Value> getter(Expression.Call call) {
        if (!call.arguments().isEmpty() || call.receiver().isEmpty() || !isExecuted(call)) {
            return Optional.empty();
        }
        ProgramIndex module = body.module();
        Expression object = call.receiver().get();
        Optional<KnownField> field = body.types()
                .of(object)
                .flatMap(module::type)
                .flatMap(type -> new ConstantObjects(body, evaluator)
                        .returnedField(type, call.name())
                        .flatMap(name -> module.field(type.type().qualifiedName(), name))
                        .filter(found -> found.in().isSame(type)))
                .filter(this::isSetOnce);
        return field.flatMap(known -> new Creations(module)
                .of(new Mention(body.types().member(), object), known.in())
                .flatMap(created -> Value.DeclaredText.anyOf(
                        created.stream().map(each -> stored(each, known)).toList()))
                .filter(SqlValues::isWhole)
                .flatMap(Value.DeclaredText::textOf)
                .map(text -> new Value.DeclaredText(new TextExpression.Constant(
                        known.qualifiedName(), body.seen(call.span()).start(), text, false))));
    }

    /** Most getters return data, and following their objects would evaluate much of the module. */
    private boolean isExecuted(Expression.Call call) {
        BodySyntax syntax = body.types().syntax();
        return Stream.concat(
                        Stream.of(call),
                        syntax.initialized(call).stream().flatMap(local -> syntax.uses(local).stream()))
                .flatMap(use ->
                        syntax
                                .consumer(use)
                                .filter(sink -> sink.arguments().get(0).span().equals(use.span()))
                                .stream())
                .flatMap(sink -> body.callees().operations(sink).stream())
                .anyMatch(each -> each instanceof Operation.Runs || each instanceof Operation.Prepares);
    }

    /** An annotation may generate a setter. */
    private boolean isSetOnce(KnownField known) {
        boolean hidden = known.field().isPrivate()
                && known.field().annotations().isEmpty()
                && known.in().type().annotations().isEmpty();
        return Names.isTextType(known.field().type())
                && (known.field().isFinal() || hidden)
                && new Usages(body.module())
                        .writes(known).stream()
                                .allMatch(
                                        write -> write.member().method().name().equals(BodySyntax.CONSTRUCTOR)
                                                && write.member().in().isSame(known.in()));
    }

    private Value stored(Mention creation, KnownField field) {
        Member factory = creation.member();
        Set<Object> active = body.module()
                .shared(Active.class, "", () -> new Active(Collections.newSetFromMap(new IdentityHashMap<>())))
                .methods();
        if (!active.add(factory.method())) {
            return Value.unknown();
        }
        try {
            List<SqlUse> uses = Invocation.of(body.module(), factory.in(), factory.method())
                    .body()
                    .uses();
            List<Value> arguments = new ArrayList<>();
            for (Expression argument : ((Expression.New) creation.at()).arguments()) {
                Budget.spend(uses.size());
                arguments.add(uses.stream()
                        .filter(use -> use.at().equals(argument.span()) && !use.is(SqlUse.Trait.MESSAGE))
                        .map(SqlUse::text)
                        .reduce(TextExpression::either)
                        .<Value>map(Value.Text::new)
                        .orElseGet(Value::unknown));
            }
            return evaluator
                    .fields()
                    .constructed(field.in(), arguments, field.field().name());
        } finally {
            active.remove(factory.method());
        }
    }
}
