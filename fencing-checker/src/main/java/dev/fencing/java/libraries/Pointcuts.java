package dev.fencing.java.libraries;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Matches AspectJ's pointcut expressions as Spring does. A part that is not understood may select any method, and so
 * may its negation.
 */
public final class Pointcuts {

    /** Resolves the names in an expression, as seen from the method that it stands on. */
    public interface Scope {

        Optional<String> parameterType(String name);

        /** Returns every definition of a named pointcut that may apply; none if one is not known. */
        List<Definition> pointcut(String name);
    }

    public record Definition(String expression, Scope scope) {}

    private static final Pattern DESIGNATOR = Pattern.compile("([@\\w.$]*)\\s*\\((.*)\\)", Pattern.DOTALL);
    private static final Pattern SIGNATURE =
            Pattern.compile("(.*\\S)\\s*\\(([^()]*)\\)(\\s*throws\\s[^()]*)?", Pattern.DOTALL);
    private static final Pattern NAME = Pattern.compile("[\\w.$]+");
    private static final Pattern NAME_PATTERN = Pattern.compile("[\\w.$*]+\\+?");

    private final AdvisedMethod method;
    private final Map<Definition, UncertainMatch> known = new HashMap<>();

    public Pointcuts(AdvisedMethod method) {
        this.method = method;
    }

    /** Whether a setter of an advisor or pointcut takes the names of methods. */
    public static boolean takesNames(String method) {
        return method.startsWith("setMappedName") || method.equals("addMethodName");
    }

    /** Whether a class of pointcuts selects methods by the annotations that it is given. */
    public static boolean takesAnnotations(String type) {
        return type.endsWith("AnnotationMatchingPointcut");
    }

    public boolean maySelect(Definition pointcut) {
        return match(pointcut) != UncertainMatch.NEVER;
    }

    private UncertainMatch match(Definition pointcut) {
        // The first entry ends a cycle of definitions.
        if (known.putIfAbsent(pointcut, UncertainMatch.MAYBE) == null) {
            String text = pointcut.expression()
                    .replaceAll("\\s(?:or|OR)\\s", " || ")
                    .replaceAll("\\s(?:and|AND)\\s", " && ")
                    .replaceAll("\\s(?:not|NOT)\\s", " ! ");
            known.put(pointcut, ofPointcut(text, pointcut.scope()));
        }
        return known.getOrDefault(pointcut, UncertainMatch.MAYBE);
    }

    private UncertainMatch ofPointcut(String text, Scope scope) {
        return combine(text, operand -> {
            String negated = operand.replaceFirst("^[!\\s]+", "");
            UncertainMatch match = ofDesignator(negated, scope);
            long negations = operand.chars()
                    .limit(operand.length() - negated.length())
                    .filter(each -> each == '!')
                    .count();
            return negations % 2 == 0 ? match : match.not();
        });
    }

    private UncertainMatch ofDesignator(String text, Scope scope) {
        Matcher parts = DESIGNATOR.matcher(text);
        if (!parts.matches()) {
            return UncertainMatch.MAYBE;
        }
        String argument = parts.group(2).strip();
        String type = scope.parameterType(argument).orElse(argument);
        // With argNames, an expression has names of its own for the parameters.
        boolean isType = NAME.matcher(type).matches() && !type.matches("[a-z_]\\w*");
        return switch (parts.group(1)) {
            case "" -> ofPointcut(argument, scope);
            case "execution" -> ofSignature(argument);
            case "within" -> ofType(argument);
            case "bean" -> argument.matches("[\\w.*]+") ? method.isOfBean(argument) : UncertainMatch.MAYBE;
            case "target" -> isType ? method.isIn(type) : UncertainMatch.MAYBE;
            case "@annotation" -> isType ? method.has(type) : UncertainMatch.MAYBE;
            case "@within", "@target" -> isType ? method.isInClassWith(type) : UncertainMatch.MAYBE;
            default ->
                scope.pointcut(parts.group(1)).stream()
                        .map(this::match)
                        .reduce(UncertainMatch::either)
                        .orElse(UncertainMatch.MAYBE);
        };
    }

    /** Matches {@code @Annotation modifiers Result Type.name(parameters) throws Exception}. */
    private UncertainMatch ofSignature(String signature) {
        Matcher parts = SIGNATURE.matcher(signature);
        List<String> words = parts.matches() ? words(parts.group(1)) : List.of();
        if (words.size() < 2) {
            return UncertainMatch.MAYBE;
        }
        // An annotation after the modifiers is that of the result's type.
        List<String> annotations =
                words.stream().takeWhile(Pointcuts::isAnnotation).toList();
        boolean asksNoMore = words.subList(annotations.size(), Math.max(annotations.size(), words.size() - 1))
                        .equals(List.of("*"))
                && parts.group(2).strip().equals("..")
                && parts.group(3) == null;
        return annotations.stream()
                .map(each -> method.has(each.substring(1)))
                .reduce(ofMethod(words.get(words.size() - 1)), UncertainMatch::and)
                .and(asksNoMore ? UncertainMatch.ALWAYS : UncertainMatch.MAYBE);
    }

    private UncertainMatch ofMethod(String pattern) {
        int dot = pattern.lastIndexOf('.');
        String name = pattern.substring(dot + 1);
        if (!name.matches("[\\w$*]+")) {
            return UncertainMatch.MAYBE;
        } else if (dot < 0) {
            return method.isNamed(name);
        }
        String type = pattern.substring(0, dot);
        // In "shop.web..*(..)", the last wildcard is the method's name.
        UncertainMatch owner = type.endsWith(".")
                ? ofType(type + ".*")
                        .or(ofType(type.substring(0, type.length() - 1)).and(UncertainMatch.MAYBE))
                : ofType(type);
        return owner.and(method.isNamed(name));
    }

    /** A negation is not understood here, because another of the method's types may satisfy it. */
    private UncertainMatch ofType(String pattern) {
        return combine(pattern, operand -> {
            List<String> words = words(operand);
            if (words.isEmpty() || !words.stream().limit(words.size() - 1L).allMatch(Pointcuts::isAnnotation)) {
                return UncertainMatch.MAYBE;
            }
            String last = words.get(words.size() - 1);
            UncertainMatch named = last.startsWith("(") && last.endsWith(")")
                    ? ofType(last.substring(1, last.length() - 1))
                    : NAME_PATTERN.matcher(last).matches() ? method.isIn(last.replace("+", "")) : UncertainMatch.MAYBE;
            return words.stream()
                    .limit(words.size() - 1L)
                    .map(each -> method.isInClassWith(each.substring(1)))
                    .reduce(named, UncertainMatch::and);
        });
    }

    private static boolean isAnnotation(String word) {
        return word.startsWith("@") && NAME.matcher(word.substring(1)).matches();
    }

    private static UncertainMatch combine(String text, Function<String, UncertainMatch> operand) {
        return split(text, "||")
                .map(each -> split(each, "&&").map(operand).reduce(UncertainMatch.ALWAYS, UncertainMatch::and))
                .reduce(UncertainMatch.NEVER, UncertainMatch::or);
    }

    private static List<String> words(String text) {
        return split(text.replaceAll("\\s+", " ").replaceAll(" ?\\. ?", "."), " ")
                .filter(each -> !each.isEmpty())
                .toList();
    }

    private static Stream<String> split(String text, String operator) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == '(') {
                depth++;
            } else if (text.charAt(i) == ')') {
                depth--;
            } else if (depth == 0 && i >= start && text.startsWith(operator, i)) {
                parts.add(text.substring(start, i));
                start = i + operator.length();
            }
        }
        parts.add(text.substring(start));
        return parts.stream().map(String::strip);
    }
}
