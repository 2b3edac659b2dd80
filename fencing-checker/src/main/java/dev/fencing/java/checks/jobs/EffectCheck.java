package dev.fencing.java.checks.jobs;

import dev.fencing.finding.Rule;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.ExternalEffects;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reports external calls in a job handler that have no deduplication key or precondition.
 *
 * <p>The key may be set in the statement of the call, or in any statement that declares or configures a variable it
 * uses.
 */
public record EffectCheck(MethodState body) {
    public void check() {
        for (Expression.Call call : body.types().syntax().calls()) {
            Span effect = call.span();
            if (body.effects().contains(effect)
                    && slice(whole(call), this::preparations).noneMatch(this::hasKey)) {
                body.report(
                        Rule.UnmediatedEffect,
                        effect,
                        "This external call has no deduplication key or precondition, so a stale worker can repeat it.",
                        "Send a key that is built from the id of the work and the step (Idempotency-Key), or a precondition (If-Match).");
            }
        }
    }

    /** Returns the definitions of a local variable and the calls that configure it, as opposed to sending it. */
    private Stream<Mention> preparations(Mention use) {
        BodySyntax syntax = body.types().syntax();
        return syntax.variable(use.at()).stream()
                .flatMap(variable -> Stream.concat(
                        new Usages(body.module()).definitions(use),
                        syntax.uses(variable.declaration()).stream()
                                .filter(each -> Trees.root(whole(each)).equals(each))
                                .map(this::whole)
                                .filter(code -> body.effects().stream().noneMatch(code.span()::contains)
                                        && Trees.chain(code).stream()
                                                .noneMatch(call -> ExternalEffects.isSent(call.name())))
                                .map(code -> new Mention(use.member(), code))));
    }

    /** Returns the outermost expression of the statement around an expression. */
    private Expression whole(Expression part) {
        Expression whole = part;
        while (body.types().syntax().container(whole).orElse(null) instanceof Expression outer) {
            whole = outer;
        }
        return whole;
    }

    private Stream<Expression.Call> slice(Expression start, Function<Mention, Stream<Mention>> next) {
        Stream<Expression> roots = body.types().syntax().withUses(start);
        return Usages.slice(roots.map(each -> new Mention(body.types().member(), each)), next).stream()
                .filter(Expression.Call.class::isInstance)
                .map(Expression.Call.class::cast);
    }

    private boolean hasKey(Expression.Call call) {
        boolean named = ExternalEffects.isKey(call.name())
                || call.arguments().stream().flatMap(this::names).anyMatch(ExternalEffects::isKey);
        return named && call.arguments().stream().noneMatch(this::isNondeterministic);
    }

    /** Returns the string value of an argument and the name of its constant. */
    private Stream<String> names(Expression argument) {
        if (argument instanceof Expression.Text text) {
            return Stream.of(text.text().text());
        }
        if (!(argument instanceof Expression.Name) && !(argument instanceof Expression.Select)) {
            return Stream.empty();
        }
        Stream<String> texts = body.module().strings(argument, body.place().in()).stream();
        return argument instanceof Expression.Select select ? Stream.concat(texts, Stream.of(select.name())) : texts;
    }

    private boolean isNondeterministic(Expression argument) {
        return slice(
                        argument,
                        use -> argument.span().contains(use.at().span())
                                ? new Usages(body.module()).definitions(use)
                                : Stream.empty())
                .anyMatch(call -> ExternalEffects.isNondeterministic(call.name()));
    }
}
