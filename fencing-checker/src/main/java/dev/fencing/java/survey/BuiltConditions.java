package dev.fencing.java.survey;

import dev.fencing.java.libraries.DerivedQuery;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.survey.ColumnTest;
import dev.fencing.sqlrules.survey.StoredValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the conditions that have no SQL: those of Spring Data's derived queries, of MyBatis-Plus and of Querydsl. */
record BuiltConditions(CallGraph graph) {

    private static final Pattern PART =
            Pattern.compile("(\\w+?)(?:Is)?(Before|LessThanEqual|LessThan|NotNull|Null|True|False|Between|In|Equals|)");

    /** A test of an entity's column by one call of a builder. */
    record Step(Entity entity, ColumnTest test, Span span) {}

    List<ColumnTest> derived(Member method, Entity entity) {
        List<String> parts = DerivedQuery.ofLikelyQuery(method.method().name())
                .map(DerivedQuery::parts)
                .orElse(List.of());
        List<ColumnTest> tests = new ArrayList<>();
        int next = 0;
        for (String text : parts) {
            Matcher part = PART.matcher(text);
            if (!part.matches()) {
                return List.of();
            }
            int position = next;
            String operator = part.group(2);
            next += operator.equals("Between") ? 2 : operator.matches(".*Null|True|False") ? 0 : 1;
            new SourceNames(graph.module())
                    .column(entity, Names.property("get" + part.group(1)))
                    .ifPresent(column -> {
                        switch (operator) {
                            case "Before", "LessThan", "LessThanEqual" ->
                                tests.add(new ColumnTest(column, ColumnTest.Kind.LESS));
                            case "Null" -> tests.add(new ColumnTest(column, ColumnTest.Kind.IS_NULL));
                            case "True", "False" ->
                                tests.add(new ColumnTest(
                                        column,
                                        ColumnTest.Kind.EQUALS,
                                        () -> StoredValue.constant(operator.toLowerCase(Locale.ROOT))));
                            case "", "In", "Equals" ->
                                tests.add(new ColumnTest(
                                        column,
                                        ColumnTest.Kind.EQUALS,
                                        StoredValue.lazily(() -> new JavaValues(graph).ofCallers(method, position))));
                            default -> {}
                        }
                    });
        }
        return tests;
    }

    List<Step> in(Member member) {
        TypedBody body = graph.body(member);
        return body.syntax().calls().stream()
                .flatMap(call -> kind(call.name()).flatMap(kind -> step(body, call, kind)).stream())
                .toList();
    }

    private Optional<Step> step(TypedBody body, Expression.Call call, ColumnTest.Kind kind) {
        List<Expression> arguments = call.arguments();
        Entities entities = Entities.of(graph.module());
        if (!arguments.isEmpty() && arguments.get(0) instanceof Expression.Reference getter) {
            return body.types()
                    .named(getter.target())
                    .flatMap(entities::of)
                    .flatMap(entity -> step(
                            body,
                            call,
                            kind,
                            entity,
                            Names.property(getter.name()),
                            arguments.subList(1, arguments.size())));
        } else if (body.receiver(call) instanceof Expression.Select path) {
            // Querydsl's generated classes are rarely among the sources.
            String type = Names.simple(body.type(path.target()).name());
            return entities.all().stream()
                    .filter(each -> type.equals("Q" + each.name())
                            || Trees.nameOf(path.target()).equalsIgnoreCase(each.name()))
                    .findFirst()
                    .flatMap(entity -> step(body, call, kind, entity, path.name(), arguments));
        }
        return Optional.empty();
    }

    private Optional<Step> step(
            TypedBody body,
            Expression.Call call,
            ColumnTest.Kind kind,
            Entity entity,
            String attribute,
            List<Expression> values) {
        Supplier<StoredValue> value = StoredValue.lazily(() ->
                JavaValues.join(values.stream().map(each -> new JavaValues(graph).of(body.member(), each))));
        return new SourceNames(graph.module())
                .column(entity, attribute)
                .map(column -> new Step(entity, new ColumnTest(column, kind, value), call.span()));
    }

    private static Optional<ColumnTest.Kind> kind(String step) {
        return switch (step) {
            case "eq", "in" -> Optional.of(ColumnTest.Kind.EQUALS);
            case "lt", "le", "loe", "before" -> Optional.of(ColumnTest.Kind.LESS);
            case "isNull" -> Optional.of(ColumnTest.Kind.IS_NULL);
            default -> Optional.empty();
        };
    }
}
