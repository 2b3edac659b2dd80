package dev.fencing.java.jobs.entities;

import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.PassedTest;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Recognises a getter that creates its collection on demand. Hibernate never loads an association as null, so this
 * changes no stored row. A collection in a JSON or array column can be null, and creating it is a write.
 *
 * <pre>{@code
 * if (lines == null) lines = new ArrayList<>();
 * return lines;
 * }</pre>
 */
final class LazyCollections {

    private LazyCollections() {}

    static boolean isCreatedBy(ProgramIndex module, TypedBody body, Expression.Assignment store) {
        Expression field = store.target();
        return !body.member().method().isVoid()
                && body.syntax().initialValue(store.value()).orElse(store.value()) instanceof Expression.New created
                && created.arguments().isEmpty()
                && body.type(field).isContainer()
                && (body.member().isCompiled() || body.types().ownField(field).isPresent())
                && body.field(field).filter(known -> isManaged(module, known)).isPresent()
                && followsNullTest(body, store);
    }

    private static boolean isManaged(ProgramIndex module, KnownField field) {
        Attribute attribute = Attribute.of(module, field);
        // An association in a mapping file has no annotation, but its elements are entities.
        return attribute.isAssociation()
                || !attribute.isPersistent()
                || (module.mapped(attribute.owner()).isPresent()
                        && Entities.of(module).of(attribute.target()).isPresent());
    }

    private static boolean followsNullTest(TypedBody body, Expression.Assignment store) {
        String field = Trees.nameOf(store.target());
        if (body.member().isCompiled()) {
            // A class file is read without its branches, so only the getter of this very field is believed.
            return body.member().method().name().equals("get" + Names.capitalize(field));
        }
        return nullAt(body.syntax(), store)
                .flatMap(each -> body.syntax().sources().ends(each).stream().limit(1))
                .anyMatch(each -> body.types().ownField(each).isPresent()
                        && Trees.nameOf(each).equals(field));
    }

    /** Returns the expressions that have been found to be null on the way to some code. */
    private static Stream<Expression> nullAt(BodySyntax syntax, Expression code) {
        Span at = code.span();
        Statement branch = new Statement.Run(at, code);
        List<PassedTest> tests = new ArrayList<>(PassedTest.around(syntax, at).toList());
        syntax.nodes(Expression.Conditional.class)
                .filter(choice ->
                        choice.span().contains(at) && !choice.condition().span().contains(at))
                .forEach(choice -> tests.add(new PassedTest(
                        choice.condition(), choice.whenTrue().span().contains(at), branch)));
        // if (lines != null) return lines;
        syntax.nodes(Statement.If.class)
                .filter(exit -> exit.span().end() <= at.start()
                        && returns(exit.then())
                        && syntax.container(exit).orElse(null) instanceof Statement.Block block
                        && block.span().contains(at))
                .forEach(exit -> tests.add(new PassedTest(exit.condition(), false, branch)));
        return tests.stream().flatMap(test -> test.nullOperand().stream());
    }

    private static boolean returns(Statement code) {
        return code instanceof Statement.Return
                || (code instanceof Statement.Block block
                        && block.statements().stream().anyMatch(Statement.Return.class::isInstance));
    }
}
