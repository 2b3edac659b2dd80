package dev.fencing.java.flow.models.jdk;

import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.sqlrules.parse.BindParameters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Binds the arguments that follow SQL in a call of an unknown wrapper. */
public final class WrapperArguments {

    private final MethodState body;
    private final Evaluator evaluator;
    private final List<Expression> arguments;
    private final List<Value> values = new ArrayList<>();
    private final Map<Integer, SqlUse> statements = new LinkedHashMap<>();

    /** Starts before any argument has been evaluated. */
    public WrapperArguments(MethodState body, Evaluator evaluator, List<Expression> arguments) {
        this.body = body;
        this.evaluator = evaluator;
        this.arguments = arguments;
    }

    /** Adds the next argument, and returns its use if it is a string. {@code before} is the number of earlier uses. */
    public Optional<SqlUse> add(Value value, int before) {
        Optional<SqlUse> statement = value instanceof Value.Text && body.uses().size() > before
                ? Optional.of(body.uses().get(body.uses().size() - 1))
                : Optional.empty();
        statement.ifPresent(use -> statements.put(values.size(), use));
        values.add(value);
        return statement;
    }

    /** Returns the arguments evaluated so far. */
    public List<Value> values() {
        return Collections.unmodifiableList(values);
    }

    /** Binds the arguments after each SQL string. A parameter without source is assumed to be variadic. */
    public void bind(Optional<Callee> callee) {
        statements.forEach((at, use) -> {
            if (at + 1 < values.size()) {
                bind(
                        use,
                        at + 1,
                        callee.flatMap(known -> body.module().parameter(known, at + 1))
                                .map(Parameter::many)
                                .orElseGet(() -> callee.map(Callee::owner)
                                        .flatMap(body.module()::type)
                                        .isEmpty()));
            }
        });
    }

    private void bind(SqlUse use, int first, boolean many) {
        Value next = values.get(first);
        if (next instanceof Value.Bean bean) {
            bean.entries().all().forEach(use::bind);
        }
        if (next instanceof Value.Named named) {
            use.bindAll(named);
        } else if (next instanceof Value.Sequence) {
            use.positions().addAll(next, body.seen(arguments.get(first).span()));
        } else if (next instanceof Value.Row row && takes(use, row.elements().size())) {
            row.elements()
                    .forEach(each -> use.positions()
                            .add(evaluator.bound(each, arguments.get(first).span())));
        } else if (many && takes(use, values.size() - first)) {
            for (int i = first; i < values.size(); i++) {
                use.positions()
                        .add(evaluator.bound(values.get(i), arguments.get(i).span()));
            }
        }
    }

    private boolean takes(SqlUse use, int values) {
        return use.parsed(body.module().sql())
                .allMatch(text -> BindParameters.in(text).count() == values);
    }
}
