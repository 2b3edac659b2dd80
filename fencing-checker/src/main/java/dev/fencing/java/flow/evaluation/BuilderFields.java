package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.models.jdk.StringModel;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import java.util.Comparator;

/** Finds out what a class can do to the string builder in one of its fields. */
final class BuilderFields {
    /** What may have happened to a builder since it was created, from least to most. */
    enum Changes {
        NONE,
        APPENDS,
        ANY
    }

    private BuilderFields() {}

    static Changes changes(ProgramIndex module, KnownField field) {
        // An annotation may generate an accessor.
        if (!field.field().isPrivate()
                || !field.field().annotations().isEmpty()
                || !field.in().type().annotations().isEmpty()
                || !(field.field().initializer().orElse(null) instanceof Expression.New)) {
            return Changes.ANY;
        }
        return module.shared(
                Changes.class,
                field.qualifiedName(),
                () -> new Usages(module)
                        .accesses(field)
                        .map(use -> changes(module, use))
                        .max(Comparator.naturalOrder())
                        .orElse(Changes.NONE));
    }

    private static Changes changes(ProgramIndex module, Mention use) {
        BodySyntax syntax = BodyTypes.in(module, use.member()).syntax();
        Changes found = Changes.NONE;
        Expression builder = use.at();
        while (syntax.consumer(builder).isEmpty()
                && syntax.parent(builder).orElse(null) instanceof Expression.Call call) {
            if (call.name().equals("toString") || StringModel.asks("java.lang.StringBuilder", call.name())) {
                return found;
            } else if (!call.name().equals("append")) {
                return Changes.ANY;
            }
            found = Changes.APPENDS;
            builder = call;
        }
        return syntax.isUsed(builder) ? Changes.ANY : found;
    }
}
