package dev.fencing.java.flow.models.jdbc;

import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sql.SqlFiles;
import java.util.List;
import java.util.Optional;

/** Models the execution of script files. SQL files are checked separately, and others are unknown. */
public record ScriptFileModel(MethodState body, Evaluator evaluator) implements LibraryModel {

    @Override
    public Optional<Value> onCall(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        return run(call.arguments(), operations)
                ? Optional.of(evaluator.opaque(call))
                : opened(call, call.arguments(), operations);
    }

    @Override
    public Optional<Value> onNew(Expression.New made, String type, List<Operation> operations) {
        return onCall(LibraryModel.asCall(made), Optional.of(type), operations);
    }

    /** Returns the contents of a resource: empty for a SQL file, and otherwise unknown. */
    Optional<Value> opened(Expression at, List<Expression> arguments, List<Operation> operations) {
        Optional<Operation.Opens> opens = operations.stream()
                .filter(Operation.Opens.class::isInstance)
                .map(Operation.Opens.class::cast)
                .findFirst();
        if (arguments.isEmpty() || opens.isEmpty()) {
            return Optional.empty();
        }
        Value name = evaluator.read(arguments.get(0));
        arguments.stream().skip(1).forEach(evaluator::read);
        if (!opens.get().byName()) {
            return Optional.of(name);
        }
        boolean read = name instanceof Value.Text text
                && Expansion.of(text.text()).stream()
                        .allMatch(each -> SqlFiles.hasSqlExtension(each.atUse().text()));
        return Optional.of(new Value.Text(
                read
                        ? new TextExpression.Nothing()
                        : TextExpression.hole(at.span().start())));
    }

    /** Runs the files that are among the arguments. */
    boolean run(List<Expression> arguments, List<Operation> operations) {
        for (Operation operation : operations) {
            if (operation instanceof Operation.RunsFiles runs) {
                for (int i = 0; i < arguments.size(); i++) {
                    Expression argument = arguments.get(i);
                    Value value = evaluator.read(argument);
                    boolean setting = argument instanceof Expression.Value || argument instanceof Expression.Text;
                    if (i >= runs.from() && i < runs.to() && !setting && !isInjected(argument)) {
                        run(value, argument);
                    }
                }
                return true;
            }
        }
        return false;
    }

    private void run(Value value, Expression argument) {
        List<Value> files = value instanceof Value.Row row ? row.elements() : List.of(value);
        int before = body.uses().size();
        for (Value file : files) {
            body.use(evaluator.text(file, argument.span()), argument.span(), true);
        }
        body.usesSince(before).forEach(SqlUse.Trait.SCRIPT::mark);
    }

    /** {@code @Value("classpath:db/seed.sql") Resource seed} */
    private boolean isInjected(Expression file) {

        return body.types().field(file).stream()
                .flatMap(field -> field.field().annotations().stream())
                .map(Annotation::values)
                .flatMap(values -> values.values().stream())
                .anyMatch(value -> value instanceof Expression.Text text
                        && SqlFiles.hasSqlExtension(text.text().text()));
    }
}
