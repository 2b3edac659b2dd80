package dev.fencing.java.program.types;

import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.sql.BoundValue.Constant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Evaluates literals, and the final fields that stand for them, so that naming a value changes no verdict. */
public final class Constants {

    private Constants() {}

    /** Returns the value of a string, a boolean, {@code null}, an enum constant, or an integer that is not negative. */
    public static Optional<Constant> of(BodyTypes types, Expression code) {
        return of(types, code, new HashSet<>())
                .filter(each -> !each.isNumber() || !each.value().startsWith("-"));
    }

    /** Returns the value of any integer. */
    public static Optional<Long> number(BodyTypes types, Expression code) {
        return of(types, code, new HashSet<>()).filter(Constant::isNumber).map(each -> Long.valueOf(each.value()));
    }

    private static Optional<Constant> of(BodyTypes types, Expression code, Set<String> seen) {
        if (code instanceof Expression.Value literal) {
            // javac folds the sign into the literal.
            return literal.asWritten().startsWith("-")
                    ? Constant.ofLiteral(literal.asWritten().substring(1)).flatMap(Constants::negated)
                    : Constant.ofLiteral(literal.asWritten());
        } else if (code instanceof Expression.Text text) {
            return Optional.of(Constant.string(text.text().text()));
        } else if (code instanceof Expression.Operation sign
                && sign.operator().equals("-")
                && sign.operands().size() == 1) {
            return of(types, sign.operands().get(0), seen).flatMap(Constants::negated);
        } else if (code instanceof Expression.Select select
                && Trees.nameOf(select.target()).equals("Boolean")
                && select.name().matches("TRUE|FALSE")) {
            return Constant.ofLiteral(String.valueOf(select.name().equals("TRUE")));
        }
        // Fields can be defined by each other.
        return types.field(code)
                .filter(known -> known.field().isFinal() && seen.add(known.qualifiedName()))
                .flatMap(known -> ofEnum(known)
                        .or(() -> known.field()
                                .initializer()
                                .flatMap(value -> of(BodyTypes.in(types.module, Member.of(known)), value, seen))));
    }

    private static Optional<Constant> negated(Constant number) {
        return number.isNumber()
                ? Optional.of(new Constant(number.kind(), String.valueOf(-Long.parseLong(number.value())), List.of()))
                : Optional.empty();
    }

    /** Returns the name of an enum constant, if that is what a method of it returns. */
    public static Optional<Constant> converted(BodyTypes types, Expression value, String method) {
        return types.field(value)
                .filter(known -> method.equals("name")
                        || (method.equals("toString")
                                && types.module.methods().of(known.in(), method).isEmpty()))
                .flatMap(Constants::ofEnum)
                .map(each -> Constant.string(each.value()));
    }

    private static Optional<Constant> ofEnum(KnownField known) {
        TypeDeclaration type = known.in().type();
        List<String> names = type.fields().stream()
                .filter(field -> type.kind() == TypeDeclaration.Kind.ENUM
                        && field.type().equals(type.name())
                        && field.initializer().orElse(null) instanceof Expression.New)
                .map(Field::name)
                .toList();
        String name = known.field().name();
        return names.contains(name) ? Optional.of(Constant.ofEnum(name, names)) : Optional.empty();
    }

    /** Returns the result of a comparison, given the order of its operands. */
    public static Optional<Boolean> compare(int order, String operator) {
        return switch (operator) {
            case "==" -> Optional.of(order == 0);
            case "!=" -> Optional.of(order != 0);
            case "<" -> Optional.of(order < 0);
            case "<=" -> Optional.of(order <= 0);
            case ">" -> Optional.of(order > 0);
            case ">=" -> Optional.of(order >= 0);
            default -> Optional.empty();
        };
    }
}
