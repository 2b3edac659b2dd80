package dev.fencing.code.library;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Matches AspectJ's pointcut expressions generously: a part that is not understood selects every method. */
public final class Pointcuts {

    /**
     * A method, as a pointcut sees it.
     *
     * @param types the qualified names of all classes and interfaces through which it can be called
     * @param annotations the simple names of the annotations on it and on those types
     */
    public record Target(String name, List<String> types, List<String> annotations) {}

    private static final Pattern DESIGNATOR = Pattern.compile("([@\\w.]*)\\s*\\((.*)\\)", Pattern.DOTALL);
    private static final Pattern SIGNATURE = Pattern.compile("[^(]*\\s([\\w.*+$]+)\\s*\\([^()]*\\)\\s*");
    private static final Pattern WILDCARD = Pattern.compile("[*$]|\\.\\.");

    private final Target target;
    private final Function<String, Optional<String>> definitions;
    private final Map<String, Boolean> named = new HashMap<>();

    /** {@code definitions} gives the expression of a named pointcut, and the type of a parameter of the advice. */
    public Pointcuts(Target target, Function<String, Optional<String>> definitions) {
        this.target = target;
        this.definitions = definitions;
    }

    /** Whether a setter of an advisor or pointcut takes the names of methods. */
    public static boolean takesNames(String method) {
        return method.startsWith("setMappedName") || method.equals("addMethodName");
    }

    /** Whether a class of pointcuts selects methods by the annotations that it is given. */
    public static boolean takesAnnotations(String type) {
        return type.endsWith("AnnotationMatchingPointcut");
    }

    public boolean maySelect(String expression) {
        List<String> alternatives = split(expression.replaceAll("\\s(?:or|OR)\\s", "||"), "||");
        return alternatives.stream()
                .anyMatch(each -> split(each.replaceAll("\\s(?:and|AND)\\s", "&&"), "&&").stream()
                        .allMatch(this::ofDesignator));
    }

    private boolean ofDesignator(String text) {
        Matcher parts = DESIGNATOR.matcher(text.strip());
        if (!parts.matches()) {
            return true;
        }
        String argument = parts.group(2).strip();
        boolean isName = argument.matches("[\\w.*+$]+");
        return switch (parts.group(1)) {
            case "" -> maySelect(argument);
            case "execution" -> ofSignature(argument);
            case "within" -> !isName || target.types().stream().anyMatch(type -> matches("*" + argument, type));
            case "@annotation", "@within", "@target" ->
                !isName
                        || target.annotations()
                                .contains(LibraryTypes.simple(definitions
                                        .apply(argument)
                                        .orElse(argument)
                                        .replace('$', '.')));
            default -> !argument.isEmpty() || ofNamed(parts.group(1));
        };
    }

    private boolean ofNamed(String name) {
        // The first entry ends a cycle of definitions.
        if (named.putIfAbsent(name, true) == null) {
            named.put(name, definitions.apply(name).map(this::maySelect).orElse(true));
        }
        return named.getOrDefault(name, true);
    }

    private boolean ofSignature(String signature) {
        Matcher parts = SIGNATURE.matcher(signature);
        if (!parts.matches()) {
            return true;
        }
        String name = parts.group(1);
        return name.contains(".")
                ? target.types().stream().anyMatch(type -> matches("*" + name, type + "." + target.name()))
                : matches(name, target.name());
    }

    /** Each wildcard stands for any text here, which can only select more. */
    private static boolean matches(String pattern, String name) {
        String[] parts = WILDCARD.split(pattern.replace("+", ""), -1);
        if (parts.length == 1) {
            return name.equals(parts[0]);
        }
        int from = 0;
        for (String part : parts) {
            int at = name.indexOf(part, from);
            if (at < 0) {
                return false;
            }
            from = at + part.length();
        }
        return name.startsWith(parts[0]) && name.endsWith(parts[parts.length - 1]);
    }

    private static List<String> split(String text, String operator) {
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
        return parts;
    }
}
