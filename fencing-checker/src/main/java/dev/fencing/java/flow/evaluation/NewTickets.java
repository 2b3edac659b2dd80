package dev.fencing.java.flow.evaluation;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.FreshValues;
import dev.fencing.java.program.types.MethodsLeadingToClaims;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Expansion;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognises the expressions that make the ticket of a claim. Such a value matches no row but the one that is claimed
 * with it.
 */
final class NewTickets {

    private final ProgramIndex module;
    private final EpochTypes types;
    private final IdentityHashMap<BodySyntax, Set<Span>> passedToClaims = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, Boolean> fresh = new IdentityHashMap<>();

    private NewTickets(ProgramIndex module) {
        this.module = module;
        this.types = EpochTypes.of(module);
    }

    static NewTickets of(ProgramIndex module) {
        return module.shared(NewTickets.class, "", () -> new NewTickets(module));
    }

    boolean isOne(MethodState body, Expression code, Value value) {
        Optional<Member> member = body.place().member();
        if (member.isEmpty()
                || !MethodsLeadingToClaims.of(module).has(member.get().method().name())) {
            return false;
        }
        BodySyntax syntax = body.syntax();
        // The ticket may be a component of the object that the claim is given.
        Expression whole =
                code instanceof Expression.Call call && call.arguments().isEmpty()
                        ? call.receiver().flatMap(syntax::initialValue).orElse(code)
                        : code;
        if (!body.place().claims()
                && Collections.disjoint(passedToClaims(syntax), List.of(code.span(), whole.span()))) {
            return false;
        }
        // SQL with a ticket in it stays SQL.
        boolean isSql = Value.DeclaredText.textOf(value).stream()
                .flatMap(Expansion::strings)
                .anyMatch(text -> text.matches("(?s).*[\\s'].*"));
        return !isSql
                && body.types().of(code).map(types::isTicket).orElse(true)
                && isFresh(new Mention(member.get(), code));
    }

    private boolean isFresh(Mention value) {
        return fresh.computeIfAbsent(
                value.at(),
                any -> Budget.separately(
                                () -> new FreshValues(module).repeated(value).isEmpty())
                        .orElse(false));
    }

    private Set<Span> passedToClaims(BodySyntax syntax) {
        return passedToClaims.computeIfAbsent(
                syntax,
                any -> syntax.calls().stream()
                        .filter(call -> MethodsLeadingToClaims.of(module).has(call.name()))
                        .flatMap(call -> call.arguments().stream())
                        .flatMap(syntax::ingredients)
                        // The ticket may wait in a list.
                        .flatMap(each -> Stream.concat(
                                Stream.of(each),
                                syntax.usesOf(each)
                                        .flatMap(use -> syntax.calledOn(use).stream())
                                        .filter(call -> call.name().equals("add"))
                                        .flatMap(syntax::ingredients)))
                        .map(Expression::span)
                        .collect(Collectors.toSet()));
    }
}
