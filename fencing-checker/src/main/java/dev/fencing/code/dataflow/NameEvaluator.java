package dev.fencing.code.dataflow;

import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.ExpressionTypes;
import dev.fencing.code.value.Value;
import dev.fencing.code.value.Variable;
import java.util.Optional;

/** Evaluates variables, fields and constants. */
final class NameEvaluator {

    private final MethodState body;
    private final ExpressionEvaluator evaluator;
    private final ExpressionTypes types;
    private final FieldValues fields;

    NameEvaluator(MethodState body, ExpressionEvaluator evaluator) {
        this.body = body;
        this.evaluator = evaluator;
        this.types = evaluator.types();
        this.fields = evaluator.fields();
    }

    Value name(Expression.Name name) {
        Optional<Variable> variable = body.variables().find(name.name());
        if (variable.isPresent()) {
            variable.get().read();
            evaluator.closures().used(variable.get());
            return variable.get().value();
        }
        Optional<KnownField> field = types.field(name.name());
        if (field.isPresent()) {
            return own(field.get(), name);
        }
        for (String owner : body.names().staticOwners(name.name())) {
            Optional<Value> imported = constant(owner, name.name(), name);
            if (imported.isPresent()) {
                return imported.get();
            }
        }
        return otherwise(name, name.name());
    }

    Value select(Expression.Select select) {
        if (Trees.isThis(select.target())) {
            return types.field(select.name())
                    .map(found -> own(found, select))
                    .orElseGet(() -> otherwise(select, evaluator.written(select.span())));
        }
        Optional<Value> ofConstant = new ConstantObjects(body, evaluator).asked(select);
        if (ofConstant.isPresent()) {
            return ofConstant.get();
        }
        Optional<String> type = types.named(select.target());
        if (type.isPresent()) {
            return constant(type.get(), select.name(), select)
                    .orElseGet(() -> otherwise(select, evaluator.written(select.span())));
        }
        evaluator.read(select.target());
        return types.of(select.target())
                .flatMap(owner -> body.module().field(owner, select.name()))
                .map(found -> value(found, select))
                .orElseGet(() -> otherwise(select, evaluator.written(select.span())));
    }

    private Optional<Value> constant(String type, String name, Expression use) {
        Optional<KnownField> known = body.module().field(type, name);
        if (known.isPresent()) {
            return Optional.of(value(known.get(), use));
        }
        return fields.outside(type, name, use.span().start()).map(Value.Text::new);
    }

    /** The value of a field of the object itself. */
    private Value own(KnownField field, Expression use) {
        return ExpressionEvaluator.BUILDERS.contains(types.of(field))
                ? evaluator.assignedTexts().built(field, use)
                : new Overrides(body, evaluator).ofReceiver(field, use.span()).orElseGet(() -> value(field, use));
    }

    private Value value(KnownField field, Expression use) {
        return fields.text(field, use.span().start(), body.file().path())
                .<Value>map(Value.Text::new)
                .or(() -> fields.number(field))
                .or(() -> fields.part(field, use.span().start()))
                .or(() -> fields.texts(field, use.span().start()))
                .or(() -> Optional.of(field)
                        .filter(EpochFields.of(body.module())::isKept)
                        .map(kept -> Value.claim()))
                .orElseGet(() -> otherwise(use, evaluator.written(use.span())));
    }

    private Value otherwise(Expression expression, String written) {
        Optional<String> constant = expression.facts().constant();
        if (constant.isPresent()) {
            return new Value.Text(FieldValues.constant(
                    written, constant.get(), expression.span().start()));
        }
        return types.of(expression).filter(Names::isToken).isPresent() ? Value.claim() : Value.other(written);
    }
}
