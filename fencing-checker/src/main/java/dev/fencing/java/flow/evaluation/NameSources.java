package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.heuristics.SqlValues;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.Formats;
import dev.fencing.java.values.strings.TextExpression;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds out what is known of a computed table name, from the constructors of the object that holds it, and from the
 * values that a template is given. It does so only in an evaluation that
 * {@linkplain dev.fencing.java.flow.state.Evaluation#seeksNames seeks names}.
 */
record NameSources(MethodState body, ExpressionEvaluator evaluator) {

    /** Evaluates {@code partition.getName()}, if each constructor of its class stores a string of a known form. */
    Optional<Value> getter(Expression.Call call) {
        if (!body.evaluation().seeksNames() || !call.arguments().isEmpty()) {
            return Optional.empty();
        }
        ProgramIndex module = body.module();
        return body.types()
                .of(body.types().receiver(call))
                .flatMap(module::type)
                .filter(type -> module.implementations().subclasses(type.type().qualifiedName()).stream()
                        .noneMatch(subclass -> declares(subclass, call.name())))
                .flatMap(type -> {
                    Known owner = module.hierarchy(type).stream()
                            .filter(each -> declares(each, call.name()))
                            .findFirst()
                            .orElse(type);
                    return new ConstantObjects(body, evaluator)
                            .returnedField(owner, call.name())
                            .flatMap(name -> module.field(owner.type().qualifiedName(), name))
                            .filter(field -> FieldValues.isText(field)
                                    && field.field().initializer().isEmpty()
                                    && module.hierarchy(type).stream().allMatch(this::showsConstructors))
                            .flatMap(field -> evaluator
                                    .fields()
                                    .ofAnyObject(type, field.field().name(), body.seen(call.span())));
                });
    }

    /** Evaluates a call that fills a template or removes a trailing separator. */
    Optional<Value> edit(Expression.Call call, List<Value> arguments) {
        return body.evaluation().seeksNames()
                ? trimmed(call, arguments).or(() -> filledTemplate(call, arguments))
                : Optional.empty();
    }

    /** Evaluates Commons Lang's {@code removeEnd(sql, ",")}. Removing one word leaves those before it as they are. */
    private Optional<Value> trimmed(Expression.Call call, List<Value> arguments) {
        return arguments.size() == 2
                        && arguments.get(0) instanceof Value.Text text
                        && Value.DeclaredText.textOf(arguments.get(1))
                                .flatMap(Expansion::only)
                                .filter(end -> LibraryTypes.trimsLastWord(call.name(), end))
                                .isPresent()
                        && !body.callees().hasSource(call)
                ? Optional.of(new Value.Text(
                        Formats.withUnknownEnd(text.text(), call.span().start())))
                : Optional.empty();
    }

    /**
     * Evaluates a call such as {@code fill("DELETE FROM ${table}", "table", name)}, on the assumption that it puts each
     * value in place of the placeholder of that name. The template is then checked in that form too.
     */
    private Optional<Value> filledTemplate(Expression.Call call, List<Value> arguments) {
        int[] templates = IntStream.range(0, arguments.size())
                .filter(i -> SqlValues.isWrite(arguments.get(i)))
                .toArray();
        if (templates.length != 1) {
            return Optional.empty();
        }
        Span at = call.arguments().get(templates[0]).span();
        Optional<TextExpression> filled =
                fill(evaluator.text(arguments.get(templates[0]), at), words(arguments, at), at);
        filled.ifPresent(text -> {
            body.uses().replaceAll(use -> use.at().equals(at) && !use.isRun() ? use.atCallSite(text, at) : use);
            arguments.forEach(Value::escape);
        });
        return filled.map(Value.Text::new);
    }

    /** Returns the entries of the maps, and each string that follows a constant one. A name may have two values. */
    private Map<String, TextExpression> words(List<Value> arguments, Span at) {
        Map<String, TextExpression> words = new LinkedHashMap<>();
        for (int i = 0; i < arguments.size(); i++) {
            if (arguments.get(i) instanceof Value.Named map && !map.entries().isOpen()) {
                map.entries().texts().forEach((name, text) -> {
                    if (map.entries().isDefinite(name)) {
                        words.merge(name, text, TextExpression::either);
                    }
                });
            } else if (i > 0) {
                Optional<String> name =
                        Value.DeclaredText.textOf(arguments.get(i - 1)).flatMap(Expansion::only);
                TextExpression text = evaluator.text(arguments.get(i), at);
                name.ifPresent(each -> words.merge(each, text, TextExpression::either));
            }
        }
        return words;
    }

    /** Returns empty if the template has none of these placeholders. */
    private static Optional<TextExpression> fill(TextExpression template, Map<String, TextExpression> words, Span at) {
        Optional<TextExpression> filled = Optional.empty();
        for (Map.Entry<String, TextExpression> word : words.entrySet()) {
            String placeholder = "${" + word.getKey() + "}";
            if (Expansion.strings(template).anyMatch(each -> each.contains(placeholder))) {
                filled =
                        Optional.of(Formats.replace(filled.orElse(template), placeholder, word.getValue(), at.start()));
            }
        }
        return filled;
    }

    private boolean declares(Known type, String method) {
        return !body.methods().of(type, method).isEmpty();
    }

    /** A generated constructor stores whatever it is given. */
    private boolean showsConstructors(Known type) {
        return declares(type, BodySyntax.CONSTRUCTOR)
                && type.type().annotations().stream().map(Annotation::type).noneMatch(LibraryTypes::addsConstructor);
    }
}
