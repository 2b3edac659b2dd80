package dev.fencing.java.flow.carriers;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the uses of a variable that may see one of its values. */
record ReachedUses(BodySyntax syntax, SeenHolders holders) {

    Stream<Expression> of(Object declaration, Span definition) {
        List<Expression> uses = syntax.uses(declaration);
        if (declaration instanceof Field) {
            return uses.stream();
        }
        Span declared = syntax.declaredBy(declaration).span();
        List<Statement.Run> replacements =
                uses.stream().flatMap(use -> replacement(use).stream()).toList();
        Budget.spend((long) uses.size() * replacements.size());
        return uses.stream()
                .filter(use -> syntax.change(use).isEmpty())
                .filter(use -> use.span().start() >= definition.end() || isInLoop(use.span(), definition, declared))
                .filter(use -> replacements.stream().noneMatch(each -> hides(each, definition, use.span())));
    }

    /** {@code job = claim(job.id());} or {@code job.setEpoch(epoch);} */
    private Optional<Statement.Run> replacement(Expression use) {
        return syntax.change(use)
                .or(() -> syntax.calledOn(use)
                        .filter(call -> Containers.mutates(call.name()) && holders.replacesEpoch(call.name())))
                .flatMap(syntax::container)
                .filter(Statement.Run.class::isInstance)
                .map(Statement.Run.class::cast);
    }

    /** Every way from outside the rest of a block to a use in it passes the statement with which that rest begins. */
    private boolean hides(Statement.Run replacement, Span definition, Span use) {
        return syntax.container(replacement).orElse(null) instanceof Statement.Block block
                && block.span().contains(use)
                && replacement.span().end() <= use.start()
                && !new Span(replacement.span().start(), block.span().end()).contains(definition);
    }

    private boolean isInLoop(Span use, Span definition, Span declared) {
        return syntax.nodes(Statement.Loop.class)
                .anyMatch(loop -> loop.span().contains(use)
                        && loop.span().contains(definition)
                        && !loop.body().span().contains(declared));
    }
}
