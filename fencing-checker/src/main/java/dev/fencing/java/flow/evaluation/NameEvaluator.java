package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import dev.fencing.java.values.strings.TextExpression;
import java.util.Optional;

/** Evaluates variables, fields and constants. */
record NameEvaluator(MethodState body, ExpressionEvaluator evaluator) {

    Value read(Expression name) {
        Optional<Variable> variable = body.variables().find(name);
        if (variable.isPresent()) {
            variable.get().read();
            evaluator.closures().used(variable.get());
            return variable.get().value();
        }
        Optional<Value> itself = body.receiver().value();
        if (name instanceof Expression.Name && Trees.isItself(name) && itself.isPresent()) {
            return itself.get();
        }
        Optional<Value> target = new TrackedBeans(body, evaluator).target(name);
        Optional<Value> ofOrigin = EpochTypes.of(body.module()).areInUse()
                        && (target.isPresent() || body.place().claims())
                ? body.types()
                        .field(name)
                        .flatMap(field -> evaluator
                                .origins()
                                .fields()
                                .ofField(field, target.orElseGet(Value::unknown), ownerOf(name, field)))
                : Optional.empty();
        if (ofOrigin.filter(value -> !value.isClaim() || !(target.orElse(value) instanceof Value.Bean))
                .isPresent()) {
            return ofOrigin.get();
        }
        Optional<SqlUse.Bound> tracked = target.filter(Value.Bean.class::isInstance)
                .map(Value.Bean.class::cast)
                .flatMap(object -> object.entries().get(Trees.nameOf(name)));
        if (tracked.isPresent()
                && (tracked.get().source() instanceof Provenance.Claim
                        || body.types().hasType(name, EpochTypes.of(body.module())::holdsEpoch))) {
            Value.Plain value = new Value.Plain(tracked.get().source());
            return body.receiver().fields().isPresent()
                    ? value.passedAt(tracked.get().at())
                    : value;
        }
        Optional<KnownField> own = body.types().ownField(name);
        if (own.isPresent()) {
            return ExpressionEvaluator.BUILDERS.contains(body.types().of(name).orElse(""))
                    ? evaluator.assignedFields().builder(own.get(), name)
                    : new VirtualCalls(body, evaluator)
                            .ofReceiver(own.get(), name.span())
                            .orElseGet(() -> value(own.get(), name));
        }
        if (name instanceof Expression.Select select) {
            Optional<Value> component = new ConstantObjects(body, evaluator)
                    .field(select)
                    .or(() -> new StatementHolders(body, evaluator).field(select));
            if (component.isPresent()) {
                return component.get();
            }
        }
        String field = Trees.nameOf(name);
        for (String owner : body.types().owners(name)) {
            Optional<Value> found = body.module()
                    .field(owner, field)
                    .map(source -> value(source, name))
                    .or(() -> body.module()
                            .classPath()
                            .constant(owner, field)
                            .map(text -> constant(owner + "." + field, text, name)));
            if (found.isPresent()) {
                return found.get();
            }
        }
        return unresolved(name);
    }

    /** A row type may inherit the field. */
    private String ownerOf(Expression name, KnownField field) {
        return body.types().owners(name).stream()
                .findFirst()
                .orElse(field.in().type().qualifiedName());
    }

    private Value value(KnownField field, Expression use) {
        return evaluator
                .fields()
                .value(field, use.span().start(), body.file())
                .orElseGet(() -> EpochFields.of(body.module()).holdsEpoch(field) ? Value.claim() : unresolved(use));
    }

    private Value unresolved(Expression name) {
        if (name.facts().constant().isPresent()) {
            return constant(
                    evaluator.written(name.span()), name.facts().constant().get(), name);
        }
        return body.types().hasType(name, Names::isToken) ? Value.claim() : evaluator.opaque(name);
    }

    private static Value constant(String name, String text, Expression use) {
        int at = use.span().start();
        return new Value.Text(new TextExpression.Constant(name, at, TextExpression.literal(text, at), false));
    }
}
