package dev.fencing.code;

import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.library.Operation.Language;
import dev.fencing.code.tree.Method;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.FencedCall;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.Outcomes;
import dev.fencing.rule.WriteContext;
import dev.fencing.sql.SqlText;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Whether what a method answers that is given a claim says what became of a write. One whose code can be seen to write
 * nothing counts something else, and its caller may drop that.
 */
final class Answers {

    private static final int DEEP = 8;

    private final Module module;
    private final Outcomes outcomes;
    private final Outcomes outcomesOfQueries;
    private final Map<String, Boolean> known = new HashMap<>();
    private final Map<String, Boolean> runs = new HashMap<>();
    private final Map<String, Boolean> acting = new HashMap<>();
    private int open;

    Answers(Module module, Outcomes outcomes, Outcomes outcomesOfQueries) {
        this.module = module;
        this.outcomes = outcomes;
        this.outcomesOfQueries = outcomesOfQueries;
    }

    /** Whether the number of rows that a text writes says something. */
    boolean matters(SqlUse use, Alternative text) {
        return isAny(use, text, Outcomes::matters);
    }

    /** The same in a known context, which names tables for SQL and entities for entity queries. */
    boolean matters(SqlUse use, Alternative text, WriteContext tables, WriteContext entities) {
        return isAny(use, text, (each, sql) -> each.matters(sql, each.equals(outcomes) ? tables : entities));
    }

    /** Whether a text is run that writes a fenced table. */
    boolean areFenced(SqlUse use) {
        return use.isRun() && Expansion.of(use.text()).stream().anyMatch(each -> isAny(use, each, Outcomes::areFenced));
    }

    private boolean isAny(SqlUse use, Alternative text, BiPredicate<Outcomes, SqlText> wanted) {
        return ScriptTexts.of(text, use.language()).orElse(List.of()).stream()
                .anyMatch(each -> (use.language() != Language.ENTITIES && wanted.test(outcomes, each.atUse()))
                        || (takesEntities(use) && wanted.test(outcomesOfQueries, each.atUse())));
    }

    private static boolean takesEntities(SqlUse use) {
        return use.language() == Language.ENTITIES || use.language() == Language.UNKNOWN;
    }

    boolean isOf(FencedCall call) {
        return call.callee().map(this::isOf).orElse(true);
    }

    private boolean isOf(Callee callee) {
        if (!callee.answers()) {
            return runs.computeIfAbsent(key(callee), key -> runs(callee));
        }
        return callee.isFencedWrite() || FencingRuntime.ANSWERS.contains(callee.result()) || mayWrite(callee);
    }

    /** Whether a method that is given an object with the epoch in it can be seen to run such a statement itself. */
    private boolean runs(Callee callee) {
        return method(callee)
                .filter(method -> read(callee, method).uses().stream()
                        .anyMatch(use ->
                                use.isRun() && Expansion.of(use.text()).stream().anyMatch(each -> matters(use, each))))
                .isPresent();
    }

    private static String key(Callee callee) {
        return callee.owner() + "#" + callee.name() + "/" + callee.parameters();
    }

    private Optional<Method> method(Callee callee) {
        return module.type(callee.owner())
                .flatMap(known -> known.type().methods().stream()
                        .filter(each -> each.name().equals(callee.name())
                                && each.parameters().size() == callee.parameters()
                                && each.body().isPresent())
                        .findFirst());
    }

    boolean mayWrite(Callee callee) {
        return is(callee, known, true, this::writes);
    }

    /** Whether a method of the module is seen to write a fenced table, or to do what no database takes back. */
    boolean acts(Callee callee) {
        return is(
                callee,
                acting,
                false,
                body -> !body.writes().isEmpty()
                        || !body.effects().isEmpty()
                        || body.uses().stream().anyMatch(this::areFenced)
                        || body.handed().stream().anyMatch(each -> acts(each.callee())));
    }

    /**
     * What is found in the code of a method, which is looked at once.
     *
     * @param otherwise what is said of one whose code is not at hand
     */
    private boolean is(Callee callee, Map<String, Boolean> answers, boolean otherwise, Predicate<Body> found) {
        Optional<Method> method = method(callee);
        if (method.isEmpty() || open >= DEEP) {
            return otherwise;
        }
        String key = key(callee);
        Boolean answer = answers.get(key);
        if (answer == null) {
            // What it calls and what calls it back does nothing by that alone.
            answers.put(key, false);
            open++;
            answer = found.test(read(callee, method.get()));
            open--;
            answers.put(key, answer);
        }
        return answer;
    }

    private Body read(Callee callee, Method method) {
        Module.Known in = module.type(callee.owner()).orElseThrow();
        Place place = Place.toRead(in, Optional.of(method), callee.epochs());
        Body body = new Body(module, place);
        new ExpressionReader(body, new Fields(module))
                .code()
                .method(method, Helpers.parameters(module, in, method, place));
        return body;
    }

    private boolean writes(Body body) {
        return body.uses().stream().anyMatch(this::writes)
                || body.calls().stream().anyMatch(this::isOf)
                || body.handed().stream().anyMatch(each -> isInModule(each.callee()) && mayWrite(each.callee()));
    }

    private boolean writes(SqlUse use) {
        return Expansion.of(use.text()).stream()
                .anyMatch(each -> (each.isUnknown() && use.isRun()) || matters(use, each));
    }

    private boolean isInModule(Callee callee) {
        return module.type(callee.owner()).isPresent();
    }
}
