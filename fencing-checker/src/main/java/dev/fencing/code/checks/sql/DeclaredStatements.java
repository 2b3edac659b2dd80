package dev.fencing.code.checks.sql;

import dev.fencing.code.dataflow.ExpressionEvaluator;
import dev.fencing.code.dataflow.FieldValues;
import dev.fencing.code.heuristics.MessageLists;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.classify.Sentences;
import dev.fencing.rule.classify.SqlShapes;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells whether an executed string has been checked where it is declared, so that its write is reported only once. */
public final class DeclaredStatements {

    private final ProgramIndex module;
    private final Map<String, Set<String>> ofFields = new HashMap<>();

    public DeclaredStatements(ProgramIndex module) {
        this.module = module;
    }

    /** A string without a clause may pass for a caption, so it counts only if its field is known to check it. */
    public boolean has(Alternative text) {
        String words = text.atUse().text();
        return SqlShapes.hasClause(words)
                || text.constants().stream()
                        .flatMap(name -> module.field(Names.parent(name), Names.simple(name)).stream())
                        .anyMatch(field -> in(field).contains(words));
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
        evaluator.consume(
                evaluator.read(initializer), initializer.span(), field.field().name());
        List<SqlUse> uses = evaluator.body().uses();
        MessageLists.markMessage(MessageLists.words(field.in().type(), module.sql()), uses);
        Set<String> checked = new HashSet<>();
        for (SqlUse use : uses) {
            List<Alternative> texts = Expansion.of(use.text());
            boolean isCaption = use.is(SqlUse.Trait.MESSAGE)
                    || texts.stream()
                            .anyMatch(each -> Sentences.isSentence(module.sql().parse(each.atUse())));
            if (!isCaption) {
                texts.forEach(each -> checked.add(each.atUse().text()));
            }
        }
        return checked;
    }
}
