package dev.fencing.rule.check;

import dev.fencing.rule.context.SeenUpdate;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The columns that an update sets and tests, read without a declaration. It only serves a guess, and proves nothing.
 */
final class UpdateShape {

    private final SeenUpdate update;
    private final Map<Token, Optional<BoundValue>> bound = new HashMap<>();
    private final Map<String, Tokens> assigned = new LinkedHashMap<>();

    /** For each name in a condition, the tokens after each of its occurrences. */
    private final Map<String, List<Tokens>> tested = new LinkedHashMap<>();

    /** @param column gives the column for a name in the statement */
    UpdateShape(SeenUpdate update, UnaryOperator<String> column) {
        this.update = update;
        update.assignments().forEach(each -> assigned.put(column.apply(each.column()), each.value()));
        Tokens all = update.statement();
        boolean isCondition = false;
        for (int i = 0; i < all.size(); i++) {
            isCondition = all.is(i, "WHERE") || (isCondition && !all.is(i, "SET"));
            if (isCondition && all.get(i).isName()) {
                tested.computeIfAbsent(column.apply(all.nameOf(all.get(i))), name -> new ArrayList<>())
                        .add(all.part(i + 1, all.size()));
            }
        }
    }

    SeenUpdate update() {
        return update;
    }

    /** Returns the columns that get a value other than NULL. */
    Stream<String> filled() {
        return assigned.entrySet().stream()
                .filter(each -> !each.getValue().is(0, "NULL"))
                .map(Map.Entry::getKey);
    }

    boolean clears(Predicate<String> column) {
        return assigned.keySet().stream().anyMatch(column) && filled().noneMatch(column);
    }

    boolean assigns(String column) {
        return assigned.containsKey(column);
    }

    boolean binds(String column) {
        return value(column).limit(1).anyMatch(token -> token.kind() == TokenKind.PARAMETER);
    }

    boolean raises(String column) {
        return value(column).anyMatch(token -> token.is("+") || token.is("NEXTVAL") || token.is("NEXT"));
    }

    private Stream<Token> value(String column) {
        return Stream.ofNullable(assigned.get(column)).flatMap(value -> value.list().stream());
    }

    /** Returns the constant that a column gets: a literal, a bound constant, or that of an enum in JPQL. */
    Optional<String> constant(String column) {
        return Optional.ofNullable(assigned.get(column)).flatMap(this::constant);
    }

    private Optional<String> constant(Tokens value) {
        int last = 0;
        while (value.is(last + 1, ".")) {
            last += 2;
        }
        if (last >= value.size()) {
            return Optional.empty();
        }
        Token token = value.get(last);
        if (token.kind() == TokenKind.PARAMETER) {
            return bound.computeIfAbsent(token, update.bound())
                    .flatMap(BoundValue::constant)
                    .map(BoundValue.Constant::value);
        }
        boolean isLiteral = token.kind() == TokenKind.STRING
                || token.kind() == TokenKind.NUMBER
                || token.is("TRUE")
                || token.is("FALSE");
        return isLiteral || (last > 0 && update.isOfEntity()) ? Optional.of(token.value()) : Optional.empty();
    }

    /** Returns the columns that must equal a parameter, or a column of joined rows. */
    Stream<String> compared(Predicate<String> among) {
        return tested.keySet().stream()
                .filter(among)
                .filter(column -> tests(column)
                        .anyMatch(test -> test.is(0, "=")
                                && test.size() > 1
                                && constant(test.part(1, test.size())).isEmpty()));
    }

    boolean compares(Predicate<String> column) {
        return compared(column).findAny().isPresent();
    }

    /** Returns the constants that a column must equal. */
    Stream<String> required(String column) {
        return tests(column)
                .filter(test -> test.is(0, "="))
                .flatMap(test -> constant(test.part(1, test.size())).stream());
    }

    /** Returns the constants that a column may equal, including those of an IN list. */
    Stream<String> accepted(String column) {
        return Stream.concat(
                required(column), tests(column).filter(test -> test.is(0, "IN")).flatMap(this::listed));
    }

    private Stream<String> listed(Tokens test) {
        return IntStream.range(1, test.size())
                .takeWhile(i -> !test.is(i, ")"))
                .filter(i -> test.is(i, "(") || test.is(i, ","))
                .boxed()
                .flatMap(i -> constant(test.part(i + 1, test.size())).stream());
    }

    boolean mentions(String column) {
        return tested.containsKey(column);
    }

    boolean asksIfPast(String column) {
        return tests(column).anyMatch(test -> test.is(0, "<") || test.is(0, "<="));
    }

    boolean asksIfNull(String column) {
        return tests(column).anyMatch(test -> test.is(0, "IS") && test.is(1, "NULL"));
    }

    private Stream<Tokens> tests(String column) {
        return tested.getOrDefault(column, List.of()).stream();
    }
}
