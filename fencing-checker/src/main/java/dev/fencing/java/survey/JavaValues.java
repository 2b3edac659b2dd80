package dev.fencing.java.survey;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.FreshValues;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.survey.SqlColumns;
import dev.fencing.sqlrules.survey.StoredValue;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells the survey what a Java expression stores in a column: a constant, a time, a raised counter or a new UUID. */
record JavaValues(CallGraph graph) {
    private static final int DEPTH = 5;

    StoredValue of(Member member, Expression value) {
        StoredValue found = of(member, value, DEPTH);
        return found.kind() == StoredValue.Kind.UNKNOWN
                        && Budget.separately(() -> new FreshValues(graph.module())
                                        .repeated(new Mention(member, value))
                                        .isEmpty())
                                .orElse(false)
                ? StoredValue.of(StoredValue.Kind.RANDOM)
                : found;
    }

    /** Returns the values that a method binds to the statement at an offset, or that its callers do. */
    SqlColumns.Parameters parameters(Member member, int offset) {
        return (name, position) -> {
            List<Parameter> declared = member.method().parameters();
            if (!member.hasBody()) {
                return ofCallers(
                        member,
                        name.matches("\\d{1,3}")
                                ? Integer.parseInt(name) - 1
                                : IntStream.range(0, declared.size())
                                        .filter(i ->
                                                name.isEmpty() ? i == position : isNamed(member, declared.get(i), name))
                                        .findFirst()
                                        .orElse(-1));
            }
            return join(graph.body(member).syntax().calls().stream()
                    .filter(call -> graph.body(member).targetsWithBody(call).isEmpty())
                    .flatMap(call -> bound(call, offset, name, position))
                    .map(each -> of(member, each)));
        };
    }

    StoredValue ofCallers(Member member, int position) {
        return position < 0 || position >= member.method().parameters().size()
                ? StoredValue.UNKNOWN
                : join(graph.arguments(member, position).map(each -> of(each.member(), each.at())));
    }

    private boolean isNamed(Member member, Parameter parameter, String name) {
        return parameter.name().equals(name)
                || parameter.annotations().stream()
                        .anyMatch(each -> graph.module()
                                .string(each, "value", member.in())
                                .equals(name));
    }

    /** A named value follows its name, and positional ones follow the SQL. */
    private static Stream<Expression> bound(Expression.Call call, int offset, String name, int position) {
        List<Expression> arguments = call.arguments();
        if (!name.isEmpty()) {
            return IntStream.range(1, arguments.size())
                    .filter(i -> arguments.get(i - 1) instanceof Expression.Text text
                            && text.text().text().equals(name))
                    .mapToObj(arguments::get);
        }
        return arguments.isEmpty()
                        || Trees.isFunction(arguments.get(0))
                        || arguments.get(0) instanceof Expression.Call
                        || !arguments.get(0).span().contains(new Span(offset, offset))
                ? Stream.empty()
                : arguments.stream()
                        .skip(1)
                        .filter(each -> !Trees.isFunction(each) && !(each instanceof Expression.ClassLiteral))
                        .skip(position)
                        .limit(1);
    }

    private StoredValue of(Member member, Expression value, int depth) {
        return depth == 0
                ? StoredValue.UNKNOWN
                : join(graph.body(member).syntax().sources().ends(value).stream()
                        .map(end -> ofEnd(member, end, depth - 1)));
    }

    private StoredValue ofEnd(Member member, Expression value, int depth) {
        if (value instanceof Expression.Text text) {
            return StoredValue.constant(text.text().text());
        } else if (value instanceof Expression.Value literal) {
            return literal.asWritten().equals("null")
                    ? StoredValue.of(StoredValue.Kind.NULL)
                    : StoredValue.constant(literal.asWritten().replaceFirst("(?<=\\d)[lL]$", ""));
        } else if (value instanceof Expression.Concatenation sum) {
            return sum.parts().stream().anyMatch(each -> Trees.isLiteral(each, "1") || Trees.isLiteral(each, "1L"))
                    ? StoredValue.of(StoredValue.Kind.INCREMENT)
                    : of(member, sum.parts().get(0), depth).kind() == StoredValue.Kind.NOW
                            ? StoredValue.of(StoredValue.Kind.LATER)
                            : StoredValue.UNKNOWN;
        } else if (value instanceof Expression.Call call) {
            return ofCall(member, call, depth);
        }
        int position = graph.parameter(new Mention(member, value));
        if (position >= 0) {
            return join(graph.arguments(member, position).map(each -> of(each.member(), each.at(), depth)));
        }
        Optional<KnownField> field = graph.body(member).types().field(value);
        if (field.isEmpty()) {
            // The enum may be in a module that was not read.
            return value instanceof Expression.Select select && select.name().matches("[A-Z][A-Z_\\d]+")
                    ? StoredValue.constant(
                            select.name().matches("TRUE|FALSE")
                                    ? select.name().toLowerCase(Locale.ROOT)
                                    : select.name())
                    : StoredValue.UNKNOWN;
        }
        KnownField known = field.get();
        return known.in().isEnum()
                ? StoredValue.constant(known.field().name())
                : known.field()
                        .initializer()
                        .filter(any -> known.field().isFinal())
                        .map(each -> of(Member.of(known), each, depth))
                        .orElse(StoredValue.UNKNOWN);
    }

    private StoredValue ofCall(Member member, Expression.Call call, int depth) {
        if (call.name().startsWith("plus")) {
            return StoredValue.of(StoredValue.Kind.LATER);
        }
        return switch (call.name()) {
            case "now", "instant", "currentTimeMillis" -> StoredValue.of(StoredValue.Kind.NOW);
            case "addExact", "incrementExact" -> StoredValue.of(StoredValue.Kind.INCREMENT);
            case "of", "asList", "from", "valueOf" ->
                join(call.arguments().stream().map(each -> of(member, each, depth)));
            case "name", "toString" -> join(call.receiver().stream().map(each -> of(member, each, depth)));
            default -> codeOfEnum(member, call, depth);
        };
    }

    /** Returns the 1 of {@code RUNNING(1, "running")} for {@code Status.RUNNING.getCode()}. */
    private StoredValue codeOfEnum(Member member, Expression.Call call, int depth) {
        return join(call
                .receiver()
                .flatMap(graph.body(member).types()::field)
                .filter(each -> each.in().isEnum() && call.arguments().isEmpty())
                .stream()
                .flatMap(constant -> {
                    int position = constant.in()
                            .fields()
                            .map(KnownField::field)
                            .filter(each -> each.initializer().isEmpty())
                            .map(Field::name)
                            .toList()
                            .indexOf(Names.property(call.name()));
                    return position >= 0 && constant.field().initializer().orElse(call) instanceof Expression.New made
                            ? made.arguments().stream()
                                    .skip(position)
                                    .limit(1)
                                    .map(each -> of(Member.of(constant), each, depth))
                            : Stream.empty();
                }));
    }

    static StoredValue join(Stream<StoredValue> values) {
        return values.reduce(StoredValue::or).orElse(StoredValue.UNKNOWN);
    }
}
