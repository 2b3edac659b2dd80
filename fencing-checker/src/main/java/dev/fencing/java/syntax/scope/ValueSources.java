package dev.fencing.java.syntax.scope;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The one step back from an expression to those whose value it may have. Every analysis that asks where a value comes
 * from takes this step, and judges only the expressions at which it ends. The step ignores the order of statements.
 */
public record ValueSources(BodySyntax syntax) {

    /** These make a value of their own, or take one from where the body does not show. */
    private static final Set<Class<? extends Expression>> ENDS = Set.of(
            Expression.Text.class,
            Expression.Value.class,
            Expression.ClassLiteral.class,
            Expression.Name.class,
            Expression.Select.class,
            Expression.New.class,
            Expression.Array.class,
            Expression.Concatenation.class,
            Expression.Lambda.class,
            Expression.Reference.class,
            Expression.Operation.class,
            Expression.Annotated.class,
            Expression.TooDeep.class,
            Expression.TypePattern.class);

    /** Returns all expressions whose value an expression may have; none if they are unknown. */
    public List<Expression> of(Expression value) {
        return syntax.variable(value)
                .filter(variable -> variable.declaration() instanceof Statement.Local
                        || (variable.declaration() instanceof Expression.TypePattern
                                && variable.initialValue().isPresent()))
                .map(this::assigned)
                .orElseGet(() -> operands(value));
    }

    /** The same, but stops at variables, for an analysis that knows which of their assignments reach a use. */
    public List<Expression> operands(Expression value) {
        if (value instanceof Expression.Cast cast) {
            return List.of(cast.value());
        } else if (value instanceof Expression.Conditional choice) {
            return List.of(choice.whenTrue(), choice.whenFalse());
        } else if (value instanceof Expression.Switch choice) {
            return syntax.results(choice);
        } else if (value instanceof Expression.Assignment assignment) {
            return assignment.operator().equals("=") ? List.of(assignment.value()) : List.of();
        } else if (value instanceof Expression.Element element) {
            return listed(element.array());
        } else if (value instanceof Expression.Call call) {
            List<Expression> returned = ofCall(call);
            // A method of the application may only share its name with a library's check for null.
            return returned.isEmpty() || call.arguments().isEmpty() || !syntax.computesResult.test(call)
                    ? returned
                    : List.of();
        } else if (ENDS.contains(value.getClass())) {
            return List.of();
        }
        throw new IllegalArgumentException("unknown kind of expression: " + value.getClass());
    }

    /** Returns the expressions at which the steps from a value end. */
    public List<Expression> ends(Expression value) {
        return ends(value, this::of);
    }

    /** The same for any other step from an expression to its sources. */
    public static List<Expression> ends(Expression value, Function<Expression, List<Expression>> step) {
        List<Expression> ends = new ArrayList<>();
        Worklist<Expression> pending = Worklist.byIdentity(value, each -> each);
        for (Expression next : pending) {
            List<Expression> sources = step.apply(next);
            sources.forEach(pending::add);
            if (sources.isEmpty()) {
                ends.add(next);
            }
        }
        return ends;
    }

    /** Returns the initial value of a variable, and each value that it is given later. */
    public List<Expression> assigned(LocalVariable variable) {
        return Stream.concat(
                        variable.initialValue().stream(),
                        syntax.uses(variable.declaration()).stream()
                                .flatMap(use -> syntax.change(use).stream())
                                .map(change -> change instanceof Expression.Assignment each
                                                && each.operator().equals("=")
                                        ? each.value()
                                        : change))
                .toList();
    }

    /** Returns the value that the text assigns last to a local variable before one of its uses. */
    public Optional<Expression> lastAssigned(Expression name) {
        return syntax.variable(name).stream()
                .flatMap(variable -> assigned(variable).stream())
                .filter(each -> each.span().end() <= name.span().start())
                .max(Comparator.comparingInt(each -> each.span().end()));
    }

    private List<Expression> ofCall(Expression.Call call) {
        List<Expression> arguments = call.arguments();
        if (arguments.isEmpty()) {
            return call.receiver().map(Trees::isThis).orElse(true)
                    ? syntax.fieldOfGetter(call.name()).stream().toList()
                    : List.of();
        } else if (Containers.returnsEitherArgument(call.name())) {
            return arguments;
        } else if (call.name().equals("requireNonNullElseGet")) {
            List<Expression> fallback = syntax.results(arguments.get(arguments.size() - 1));
            return fallback.isEmpty()
                    ? List.of()
                    : Stream.concat(Stream.of(arguments.get(0)), fallback.stream())
                            .toList();
        }
        // Query builders and publishers have a cast() of another meaning.
        return Containers.returnsArgument(call.name())
                        && (!call.name().equals("cast")
                                || call.receiver().orElse(null) instanceof Expression.ClassLiteral)
                ? List.of(arguments.get(0))
                : List.of();
    }

    /** Returns the elements of a container that lists them, and to which no other code can add any. */
    private List<Expression> listed(Expression container) {
        Expression made = syntax.isReassigned(container)
                ? container
                : syntax.initialValue(container).orElse(container);
        boolean isInPlace = syntax.variable(container).isEmpty();
        if (made instanceof Expression.Call call
                && call.arguments().size() > 1
                && Containers.listsElements(call.receiver().map(Trees::nameOf).orElse(""), call.name(), isInPlace)) {
            return call.arguments();
        }
        return isInPlace && made instanceof Expression.Array array ? array.elements() : List.of();
    }
}
