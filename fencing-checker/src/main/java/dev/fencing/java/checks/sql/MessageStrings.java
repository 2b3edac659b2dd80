package dev.fencing.java.checks.sql;

import dev.fencing.java.flow.evaluation.ExpressionEvaluator;
import dev.fencing.java.flow.evaluation.FieldValues;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.heuristics.MessageLists;
import dev.fencing.java.program.heuristics.MessageNames;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sqlrules.classify.SqlShapes;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Strings classified as non-SQL at their declaration and therefore not checked there. */
public final class MessageStrings {

    private final ProgramIndex module;
    private final Map<String, Set<String>> ofFields = new HashMap<>();

    public MessageStrings(ProgramIndex module) {
        this.module = module;
    }

    /** Whether a string that is declared elsewhere was classified as a message. */
    public boolean has(Alternative text, MethodState body) {
        if (SqlShapes.hasClause(text.atUse().text())) {
            return false;
        }
        String words = text.atUse().text();
        return in(body.uses()).contains(words) || text.constants().stream().anyMatch(name -> isMessage(name, words));
    }

    private static Set<String> in(Collection<SqlUse> uses) {
        Set<String> message = new HashSet<>();
        uses.stream()
                .filter(sql -> sql.is(SqlUse.Trait.MESSAGE))
                .flatMap(use -> Expansion.of(use.text()).stream())
                .forEach(each -> message.add(each.atUse().text()));
        return message;
    }

    /** @param name of a constant field, or of a method of another file */
    private boolean isMessage(String name, String words) {

        Optional<KnownField> field = module.field(Names.parent(name), Names.simple(name));
        return field.isPresent() ? in(field.get()).contains(words) : MessageNames.isOne(Names.simple(name));
    }

    private Set<String> in(KnownField field) {
        return ofFields.computeIfAbsent(
                field.qualifiedName(),
                name -> field.field()
                        .initializer()
                        .map(value -> in(field, value))
                        .orElse(Set.of()));
    }

    private Set<String> in(KnownField field, Expression initializer) {
        ExpressionEvaluator evaluator = new FieldValues(module).evaluator(field.in());
        MethodState body = evaluator.body();
        evaluator.consume(
                evaluator.read(initializer), initializer.span(), field.field().name());
        MessageLists.markMessage(
                MessageLists.words(field.in().type(), body.module().sql()), body.uses());
        return in(body.uses());
    }
}
