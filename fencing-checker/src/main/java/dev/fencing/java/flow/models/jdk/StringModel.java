package dev.fencing.java.flow.models.jdk;

import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.Formats;
import dev.fencing.java.values.strings.TextExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Models strings, string builders and formatting. */
public record StringModel(MethodState body, Evaluator evaluator, StringListModel listed) implements LibraryModel {

    private static final Set<String> SAME = Set.of(
            "toString",
            "strip",
            "stripLeading",
            "stripTrailing",
            "stripIndent",
            "trim",
            "intern",
            "toLowerCase",
            "toUpperCase",
            "translateEscapes",
            "indent");
    private static final Set<String> NO_TEXT = Set.of(
            "equals",
            "equalsIgnoreCase",
            "compareTo",
            "compareToIgnoreCase",
            "contentEquals",
            "hashCode",
            "length",
            "isEmpty",
            "isBlank",
            "startsWith",
            "endsWith",
            "contains",
            "matches",
            "indexOf",
            "lastIndexOf",
            "charAt",
            "regionMatches",
            "capacity",
            "ensureCapacity",
            "trimToSize",
            "codePointAt");

    private static final Set<String> EXACT = Set.of(
            "java.lang.Long.valueOf",
            "java.lang.Math.toIntExact",
            "java.math.BigDecimal.valueOf",
            "java.math.BigInteger.valueOf");
    private static final Pattern PLACEHOLDER = Pattern.compile("%\\p{Lu}[\\p{Lu}_]+%|\\$\\{\\w+}");
    private static final Set<String> REPLACING = Set.of("replace", "replaceAll", "replaceFirst", "split");

    private static final Set<String> COMPARING = Set.of(
            "equals",
            "equalsIgnoreCase",
            "startsWith",
            "endsWith",
            "contains",
            "containsKey",
            "containsValue",
            "indexOf",
            "lastIndexOf");

    private static final Set<String> TEXTS = Set.of(
            "java.lang.String",
            "java.lang.CharSequence",
            "java.lang.Comparable",
            "java.lang.StringBuilder",
            "java.lang.StringBuffer");

    @Override
    public Optional<Value> onValue(Expression.Call call, Value receiver, Optional<String> owner) {
        if (receiver instanceof Value.Plain plain
                && plain.parameter().isPresent()
                && SAME.contains(call.name())
                && call.arguments().isEmpty()
                && call.receiver()
                        .flatMap(body.types()::of)
                        .filter("java.lang.String"::equals)
                        .isPresent()) {
            // After sql.trim() or sql.toString(), the callers' strings are still the ones to check.
            return Optional.of(new Value.Text(evaluator.text(receiver, call.span())));
        }
        return filledParameter(call, receiver)
                .or(() -> onText(
                        call, receiver instanceof Value.DeclaredText kept ? new Value.Text(kept.text()) : receiver));
    }

    /**
     * Keeps a parameter in which a placeholder is replaced. The callers' strings are checked with that placeholder,
     * which may stand for anything.
     */
    private Optional<Value> filledParameter(Expression.Call call, Value receiver) {
        if (!(receiver instanceof Value.Plain plain
                && plain.parameter().isPresent()
                && call.name().equals("replace")
                && call.arguments().size() == 2
                && call.arguments().get(0) instanceof Expression.Text target
                && PLACEHOLDER.matcher(target.text().text()).matches()
                && call.receiver()
                        .flatMap(body.types()::of)
                        .filter(Names::isTextType)
                        .isPresent())) {
            return Optional.empty();
        }
        Expression replacement = call.arguments().get(1);
        evaluator.consume(evaluator.read(replacement), replacement.span(), false);
        return Optional.of(new Value.Text(evaluator.text(receiver, call.span())));
    }

    /** Whether a method only inspects a string. */
    public static boolean asks(String type, String method) {
        return TEXTS.contains(type) && NO_TEXT.contains(method);
    }

    /** Whether a method's name suggests a comparison or search. */
    public static boolean compares(String method) {
        return COMPARING.contains(method);
    }

    /** Evaluates a call on a string or string builder. */
    Optional<Value> onText(Expression.Call call, Value receiver) {
        if (!(receiver instanceof Value.Text text)) {
            return Optional.empty();
        }
        String name = call.name();
        List<Expression> arguments = call.arguments();
        if (SAME.contains(name)) {
            arguments.forEach(evaluator::read);
            return Optional.of(new Value.Text(text.text()));
        }
        if (NO_TEXT.contains(name)) {
            return Optional.of(evaluator.skip(call));
        }
        int source = call.span().start();
        return Optional.of(
                switch (name) {
                    case "concat", "append", "add" -> {
                        TextExpression added =
                                arguments.isEmpty() ? TextExpression.hole(source) : evaluator.text(arguments.get(0));
                        yield changed(
                                text,
                                evaluator
                                        .text(text.current(), call.span())
                                        .then(arguments.size() > 1 ? edited(added, call) : added));
                    }
                    case "insert" -> {
                        TextExpression added =
                                arguments.size() < 2 ? TextExpression.hole(source) : evaluator.text(arguments.get(1));
                        boolean front = !arguments.isEmpty() && Trees.isLiteral(arguments.get(0), "0");
                        yield changed(
                                text,
                                front ? added.then(text.text()) : text.text().then(TextExpression.hole(source)));
                    }
                    case "setLength" ->
                        changed(
                                text,
                                arguments.size() == 1 && Trees.isLiteral(arguments.get(0), "0")
                                        ? new TextExpression.Nothing()
                                        : shortened(text.text(), call, "\\d{1,4}"));
                    case "deleteCharAt" -> changed(text, shortened(text.text(), call, "1"));
                    case "formatted" -> new Value.Text(Formats.format(text.text(), parts(arguments, 0), source));
                    case "replace", "replaceAll", "replaceFirst" -> replaced(call, text);
                    default -> {
                        arguments.forEach(evaluator::read);
                        evaluator.consume(text, call.span(), false);
                        changed(text, edited(text.text(), call));
                        yield evaluator.opaque(call);
                    }
                });
    }

    private Value changed(Value.Text before, TextExpression after) {
        return before.update(new Value.Text(after));
    }

    /** Evaluates a cut at {@code sql.length() - n}, where {@code n} matches a pattern. */
    private TextExpression shortened(TextExpression text, Expression.Call call, String count) {
        return call.arguments().size() == 1
                        && call.arguments().get(0) instanceof Expression.Operation minus
                        && minus.operator().equals("-")
                        && minus.operands().size() == 2
                        && minus.operands().get(0) instanceof Expression.Call length
                        && length.name().equals("length")
                        && Trees.nameOf(Trees.root(length)).equals(Trees.nameOf(Trees.root(call)))
                        && minus.operands().get(1) instanceof Expression.Value number
                        && number.asWritten().matches(count)
                ? new TextExpression.Shortened(text, Integer.parseInt(number.asWritten()))
                : edited(text, call);
    }

    private Value replaced(Expression.Call call, Value.Text text) {
        if (call.arguments().size() != 2) {
            return changed(text, edited(text.text(), call));
        }
        TextExpression replacement = evaluator.text(call.arguments().get(1));
        List<Alternative> target = Expansion.of(evaluator.text(call.arguments().get(0)));
        boolean known = target.size() == 1 && !target.get(0).atUse().hasHoles();
        String what = known ? target.get(0).atUse().text() : "";
        boolean plain = call.name().equals("replace") || !what.matches(".*[\\\\^$.|?*+()\\[{].*");
        if (known
                && plain
                && !(call.name().equals("replaceFirst")
                        && Expansion.of(text.text()).stream()
                                .map(each -> each.atUse().text())
                                .anyMatch(each -> each.indexOf(what) != each.lastIndexOf(what)))) {
            return new Value.Text(
                    Formats.replace(text.text(), what, replacement, call.span().start()));
        }
        boolean whitespace = what.equals("\\s+") && Expansion.only(replacement).equals(Optional.of(" "));
        return new Value.Text(whitespace ? text.text() : edited(text.text(), call));
    }

    /** Evaluates {@code String.format} and similar methods. */
    @Override
    public Optional<Value> onCall(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        String type = owner.orElse("");
        List<Expression> arguments = call.arguments();
        int source = call.span().start();
        if (type.equals("org.springframework.util.StringUtils")
                && call.name().equals("replace")
                && arguments.size() == 3) {
            Expression.Call onString = new Expression.Call(
                    call.span(), Optional.of(arguments.get(0)), call.name(), arguments.subList(1, 3), call.facts());
            Value pattern = evaluator.read(arguments.get(0));
            return filledParameter(onString, pattern)
                    .or(() -> Optional.of(replaced(
                            onString,
                            new Value.Text(
                                    evaluator.text(pattern, arguments.get(0).span())))));
        }
        if (arguments.isEmpty()
                && call.receiver().isPresent()
                && call.receiver().get() instanceof Expression.ClassLiteral literal) {
            return className(call.name(), literal);
        }
        if (type.equals("java.lang.String") && !arguments.isEmpty()) {
            switch (call.name()) {
                case "format" -> {
                    boolean locale = !(evaluator.read(arguments.get(0)) instanceof Value.Text) && arguments.size() > 1;
                    int first = locale ? 1 : 0;
                    TextExpression format = evaluator.text(arguments.get(first));
                    return Optional.of(new Value.Text(Formats.format(format, parts(arguments, first + 1), source)));
                }
                case "join" -> {
                    return Optional.of(joined(arguments));
                }
                case "valueOf", "copyValueOf" -> {
                    return Optional.of(evaluator.read(arguments.get(0)).in(List.of()));
                }
                default -> {}
            }
        }
        if (type.equals("java.lang.String") && REPLACING.contains(call.name()) && !arguments.isEmpty()) {
            evaluator.read(arguments.get(0));
            arguments.stream()
                    .skip(1)
                    .forEach(argument -> evaluator.consume(evaluator.read(argument), argument.span(), false));
            return Optional.of(evaluator.opaque(call));
        }
        if (type.equals("java.text.MessageFormat") && call.name().equals("format") && !arguments.isEmpty()) {
            TextExpression pattern = evaluator.text(arguments.get(0));
            return Optional.of(new Value.Text(Formats.message(pattern, parts(arguments, 1), source)));
        }
        boolean same = (type.equals("java.util.Objects") && call.name().startsWith("requireNonNull"))
                || (arguments.size() == 1 && EXACT.contains(type + "." + call.name()));
        if (same && !arguments.isEmpty()) {
            Value given = evaluator.read(arguments.get(0));
            return Optional.of(
                    call.name().startsWith("requireNonNullElse") && arguments.size() == 2
                            ? evaluator.orElse(given, arguments.get(1))
                            : given);
        }
        return Optional.empty();
    }

    /** {@code Inventory.class.getSimpleName()}, by which queries name an entity. */
    private Optional<Value> className(String method, Expression.ClassLiteral literal) {
        String qualified = body.qualified(literal.type());
        Optional<String> name = switch (method) {
            case "getSimpleName" -> Optional.of(Names.simple(qualified));
            case "getName", "getCanonicalName", "getTypeName" -> Optional.of(qualified);
            default -> Optional.empty();
        };
        return name.map(text ->
                new Value.Text(TextExpression.literal(text, literal.span().start())));
    }

    private Value joined(List<Expression> arguments) {
        List<Expression> separator = arguments.subList(0, 1);
        List<Value> parts = new ArrayList<>();
        for (Expression argument : arguments.subList(1, arguments.size())) {
            Value value = evaluator.read(argument);
            if (arguments.size() == 2 && value instanceof Value.StringList list) {
                return listed.joined(list, separator, argument);
            }
            if (arguments.size() == 2 && value instanceof Value.Row row) {
                return listed.joined(row, separator, argument);
            }
            parts.add(new Value.Text(evaluator.text(value, argument.span())));
        }
        return listed.joined(new Value.Row(parts), separator, arguments.get(0));
    }

    /** {@code new StringBuilder("…")}, {@code new String("…")} */
    @Override
    public Optional<Value> onNew(Expression.New made, String type, List<Operation> operations) {
        return switch (type) {
            case "java.lang.StringBuilder", "java.lang.StringBuffer", "java.lang.String" -> {
                boolean counts =
                        made.arguments().size() == 1 && made.arguments().get(0) instanceof Expression.Value;
                boolean some = !made.arguments().isEmpty() && !counts;
                yield Optional.of(new Value.Text(
                        some
                                ? evaluator.text(made.arguments().get(0))
                                : TextExpression.literal("", made.span().start())));
            }
            default -> Optional.empty();
        };
    }

    private List<TextExpression> parts(List<Expression> arguments, int from) {
        List<TextExpression> parts = new ArrayList<>();
        for (Expression argument : arguments.subList(Math.min(from, arguments.size()), arguments.size())) {
            Value value = evaluator.read(argument);
            if (value instanceof Value.Row row && arguments.size() == from + 1) {
                row.elements().forEach(each -> parts.add(evaluator.text(each, argument.span())));
            } else {
                parts.add(evaluator.text(value, argument.span()));
            }
        }
        return parts;
    }

    /** An edit that is not modelled may remove the very part of a name that rules a table out. */
    private TextExpression edited(TextExpression text, Expression.Call call) {
        return body.evaluation().seeksNames() ? TextExpression.hole(call.span().start()) : approximate(text);
    }

    /** Keeps a string for finding violations after an edit that is not modelled. It no longer proves anything. */
    private static TextExpression approximate(TextExpression text) {
        return text.then(new TextExpression.Incomplete());
    }
}
