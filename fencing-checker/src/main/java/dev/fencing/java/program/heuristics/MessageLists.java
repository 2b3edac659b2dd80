package dev.fencing.java.program.heuristics;

import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sqlrules.classify.Sentences;
import dev.fencing.sqlrules.parse.SqlParser;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Treats a string as a message if its neighbours in a list or enum are sentences. */
public final class MessageLists {

    /** One sentence is not enough: a list may hold a task's description and then its SQL. */
    private static final int SENTENCES_IN_A_LIST = 2;

    private MessageLists() {}

    /** Whether the elements of an array or list are messages. */
    public static boolean areMessages(List<Expression> elements, SqlParser parser) {
        return elements.stream()
                        .filter(each -> isSentence(each, parser))
                        .limit(SENTENCES_IN_A_LIST)
                        .count()
                == SENTENCES_IN_A_LIST;
    }

    /** Returns the arguments of enum constants at whose position some constant has a sentence. */
    public static Set<Span> words(TypeDeclaration type, SqlParser parser) {
        List<List<Expression>> places = new ArrayList<>();
        for (Field constant : type.fields()) {
            if (type.kind() == TypeDeclaration.Kind.ENUM
                    && constant.type().equals(type.name())
                    && constant.initializer().orElse(null) instanceof Expression.New made) {
                for (int i = 0; i < made.arguments().size(); i++) {
                    if (i == places.size()) {
                        places.add(new ArrayList<>());
                    }
                    places.get(i).add(made.arguments().get(i));
                }
            }
        }
        return places.stream()
                .filter(place -> place.stream().anyMatch(each -> isSentence(each, parser)))
                .flatMap(List::stream)
                .map(Expression::span)
                .collect(Collectors.toSet());
    }

    /** Marks the strings at these positions as messages. */
    public static void markMessage(Set<Span> words, List<SqlUse> uses) {
        uses.stream().filter(use -> words.contains(use.at()) && !use.isRun()).forEach(SqlUse.Trait.MESSAGE::mark);
    }

    /** Marks the strings in an array, list or map as messages. */
    public static void markMessage(Value holder, List<SqlUse> uses) {
        Set<TextExpression> texts = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Value> rest = new ArrayDeque<>(List.of(holder));
        while (!rest.isEmpty()) {
            Value next = rest.pop();
            if (next instanceof Value.Row row) {
                for (Value each : row.elements()) {
                    Value.DeclaredText.textOf(each).ifPresent(texts::add);
                    rest.push(each);
                }
            } else if (next instanceof Value.Named named) {
                texts.addAll(named.entries().texts().values());
            }
        }
        if (!texts.isEmpty()) {
            uses.stream()
                    .filter(use -> texts.contains(use.text()) && !use.isRun())
                    .forEach(SqlUse.Trait.MESSAGE::mark);
        }
    }

    private static boolean isSentence(Expression expression, SqlParser parser) {
        return expression instanceof Expression.Text text && Sentences.isSentence(parser.parse(text.text()));
    }
}
