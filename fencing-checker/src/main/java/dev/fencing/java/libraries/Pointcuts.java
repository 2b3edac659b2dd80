package dev.fencing.code.library;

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
    private final Map<Definition, Match> known = new HashMap<>();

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
        return match(pointcut) != Match.NEVER;
    }

    private Match match(Definition pointcut) {
        // The first entry ends a cycle of definitions.
        if (known.putIfAbsent(pointcut, Match.MAYBE) == null) {
            String text = pointcut.expression()
                    .replaceAll("\\s(?:or|OR)\\s", " || ")
                    .replaceAll("\\s(?:and|AND)\\s", " && ")
                    .replaceAll("\\s(?:not|NOT)\\s", " ! ");
            known.put(pointcut, ofPointcut(text, pointcut.scope()));
        }
        return known.getOrDefault(pointcut, Match.MAYBE);
    }

    private Match ofPointcut(String text, Scope scope) {
        return combine(text, operand -> {
            String negated = operand.replaceFirst("^[!\\s]+", "");
            Match match = ofDesignator(negated, scope);
            long negations = operand.chars()
                    .limit(operand.length() - negated.length())
                    .filter(each -> each == '!')
                    .count();
            return negations % 2 == 0 ? match : match.not();
        });
    }

    private Match ofDesignator(String text, Scope scope) {
        Matcher parts = DESIGNATOR.matcher(text);
        if (!parts.matches()) {
            return Match.MAYBE;
        }
        String argument = parts.group(2).strip();
        String type = scope.parameterType(argument).orElse(argument);
        // With argNames, an expression has names of its own for the parameters.
        boolean isType = NAME.matcher(type).matches() && !type.matches("[a-z_]\\w*");
        return switch (parts.group(1)) {
            case "" -> ofPointcut(argument, scope);
            case "execution" -> ofSignature(argument);
            case "within" -> ofType(argument);
            case "bean" -> argument.matches("[\\w.*]+") ? method.isOfBean(argument) : Match.MAYBE;
            case "target" -> isType ? method.isIn(type) : Match.MAYBE;
            case "@annotation" -> isType ? method.has(type) : Match.MAYBE;
            case "@within", "@target" -> isType ? method.isInClassWith(type) : Match.MAYBE;
            default ->
                scope.pointcut(parts.group(1)).stream()
                        .map(this::match)
                        .reduce(Match::either)
                        .orElse(Match.MAYBE);
        };
    }

    /** Matches {@code @Annotation modifiers Result Type.name(parameters) throws Exception}. */
    private Match ofSignature(String signature) {
        Matcher parts = SIGNATURE.matcher(signature);
        List<String> words = parts.matches() ? words(parts.group(1)) : List.of();
        if (words.size() < 2) {
            return Match.MAYBE;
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
                .reduce(ofMethod(words.get(words.size() - 1)), Match::and)
                .and(asksNoMore ? Match.ALWAYS : Match.MAYBE);
    }

    private Match ofMethod(String pattern) {
        int dot = pattern.lastIndexOf('.');
        String name = pattern.substring(dot + 1);
        if (!name.matches("[\\w$*]+")) {
            return Match.MAYBE;
        } else if (dot < 0) {
            return method.isNamed(name);
        }
        String type = pattern.substring(0, dot);
        // In "shop.web..*(..)", the last wildcard is the method's name.
        Match owner = type.endsWith(".")
                ? ofType(type + ".*")
                        .or(ofType(type.substring(0, type.length() - 1)).and(Match.MAYBE))
                : ofType(type);
        return owner.and(method.isNamed(name));
    }

    /** A negation is not understood here, because another of the method's types may satisfy it. */
    private Match ofType(String pattern) {
        return combine(pattern, operand -> {
            List<String> words = words(operand);
            if (words.isEmpty() || !words.stream().limit(words.size() - 1L).allMatch(Pointcuts::isAnnotation)) {
                return Match.MAYBE;
            }
            String last = words.get(words.size() - 1);
            Match named = last.startsWith("(") && last.endsWith(")")
                    ? ofType(last.substring(1, last.length() - 1))
                    : NAME_PATTERN.matcher(last).matches() ? method.isIn(last.replace("+", "")) : Match.MAYBE;
            return words.stream()
                    .limit(words.size() - 1L)
                    .map(each -> method.isInClassWith(each.substring(1)))
                    .reduce(named, Match::and);
        });
    }

    private static boolean isAnnotation(String word) {
        return word.startsWith("@") && NAME.matcher(word.substring(1)).matches();
    }

    private static Match combine(String text, Function<String, Match> operand) {
        return split(text, "||")
                .map(each -> split(each, "&&").map(operand).reduce(Match.ALWAYS, Match::and))
                .reduce(Match.NEVER, Match::or);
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
