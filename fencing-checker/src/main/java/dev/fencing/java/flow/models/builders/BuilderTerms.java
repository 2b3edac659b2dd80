package dev.fencing.java.flow.models.builders;

import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Value.Fragment;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sql.BoundValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Renders the arithmetic and the value lists of a query builder. */
record BuilderTerms(MethodState body, QueryBuilderModel builders) {

    /** Renders {@code a.plus(b)} or {@code timestampAdd(a, b, unit)}. */
    Fragment calculated(Optional<Fragment> receiver, List<Expression> arguments, String operator, Span at) {
        List<Fragment> operands = Stream.concat(
                        receiver.stream(), arguments.stream().map(this::amount))
                .toList();
        return operands.size() < 2
                ? Fragment.unknown(at)
                : operands.get(0)
                        .then(" " + operator + " ", at)
                        .then(operands.get(1))
                        .enclosed(at);
    }

    /** A number stays a literal, so that its size and sign are known. */
    private Fragment amount(Expression value) {
        if (value instanceof Expression.Operation sign
                && sign.operator().equals("-")
                && sign.operands().size() == 1) {
            return Fragment.of("-", value.span())
                    .then(amount(sign.operands().get(0)))
                    .enclosed(value.span());
        }
        Fragment fragment = builders.value(value);
        boolean parameter = fragment.bound().size() == 1
                && Expansion.only(fragment.text())
                        .filter(text -> text.matches(":\\w+"))
                        .isPresent();
        if (!parameter) {
            return fragment;
        }
        return fragment.bound().values().stream()
                .flatMap(bound -> bound.constant().stream())
                .filter(BoundValue.Constant::isNumber)
                .map(constant -> Fragment.of(constant.value(), value.span()))
                .findFirst()
                .orElse(fragment);
    }

    /** Lists what a condition reads. {@code NAME.like("a%")} is rendered as a hole, but reads only its column. */
    Fragment operands(Expression condition) {
        Span at = condition.span();
        Value value = builders.read(condition);
        if (value instanceof Fragment part
                && Expansion.of(part.text()).stream()
                        .noneMatch(each -> each.atUse().hasHoles())) {
            return part;
        }
        if (!(condition instanceof Expression.Call call) || call.receiver().isEmpty()) {
            return Fragment.unknown(at);
        }
        Expression receiver = call.receiver().get();
        if (Libraries.ALL.onPart(call.name()).stream().anyMatch(Operation.Combines.class::isInstance)) {
            // A string is plain SQL here, and counts as unknown.
            Stream<Expression> parts = Stream.concat(Stream.of(receiver), call.arguments().stream());
            return Fragment.listed(parts.map(this::operands).toList(), at);
        }
        // The arguments of a column's method are bound values, unless they may be columns themselves.
        List<Fragment> columns = Stream.concat(
                        Stream.of(receiver), call.arguments().stream().filter(each -> !isValue(each)))
                .map(each -> builders.read(each) instanceof Fragment part ? part : Fragment.unknown(at))
                .toList();
        return Fragment.listed(columns, at);
    }

    private boolean isValue(Expression argument) {
        Optional<String> type = body.types().of(argument);
        return argument instanceof Expression.Value
                || argument instanceof Expression.Concatenation
                || type.filter(Containers::isValue).isPresent();
    }

    /** Renders {@code a.in(b, c)}, {@code a.in(List.of(b, c))} or {@code a.in(query)}. */
    Fragment listed(Fragment operand, List<Expression> arguments, String operator, Span at) {
        List<Expression> elements = arguments.size() == 1
                        && !QueryBuilderModel.row(arguments.get(0)).isEmpty()
                ? QueryBuilderModel.row(arguments.get(0))
                : arguments;
        return elements.isEmpty()
                ? Fragment.unknown(at)
                : operand.then(" " + operator + " ", at)
                        .then(Fragment.listed(
                                        elements.stream().map(builders::value).toList(), at)
                                .enclosed(at));
    }
}
