package dev.fencing.java.libraries;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A method, as a pointcut sees it.
 *
 * @param types the qualified names of all classes and interfaces through which it can be called, and of those around
 *     them
 * @param unseen those of the types whose own supertypes are not known
 * @param annotations the simple names of the annotations on it and on those types
 * @param beans the names of the beans that have it; none if they are not known
 * @param exact its declaration, if all calls run that one, on an object of that class
 */
public record AdvisedMethod(
        String name,
        List<String> types,
        List<String> unseen,
        List<String> annotations,
        Supplier<List<String>> beans,
        Optional<Declaration> exact) {

    /** The annotations are the qualified names of those that are kept at run time. */
    public record Declaration(String type, List<String> ofType, List<String> ofMethod) {}

    UncertainMatch isNamed(String pattern) {
        return UncertainMatch.of(false, matches(pattern, name));
    }

    UncertainMatch isIn(String pattern) {
        String dotted = pattern.replace('$', '.');
        // A pattern may leave out the aspect's package, and a wildcard may cover the $ of a nested class.
        boolean isPossible = Stream.concat(types.stream(), Stream.of("java.lang.Object"))
                        .flatMap(type -> Stream.of(type, type.replaceAll("(?<=\\b[A-Z]\\w{0,200})\\.", "\\$")))
                        .anyMatch(type -> matches("*.." + dotted, "any." + type))
                || pattern.startsWith("java.")
                || unseen.stream().anyMatch(type -> pattern.startsWith(vendor(type)));
        return UncertainMatch.of(
                isPossible,
                exact.filter(each -> pattern.equals("*") || matches(pattern, each.type()))
                        .isPresent());
    }

    /** The supertypes of a library's class are taken to come from the same makers. */
    private static String vendor(String type) {
        int end = type.indexOf('.', type.indexOf('.') + 1);
        return end < 0 ? type : type.substring(0, end + 1);
    }

    UncertainMatch has(String annotation) {
        return has(annotation, exact.map(Declaration::ofMethod));
    }

    UncertainMatch isInClassWith(String annotation) {
        return has(annotation, exact.map(Declaration::ofType));
    }

    private UncertainMatch has(String annotation, Optional<List<String>> certain) {
        String type = annotation.replace('$', '.');
        return UncertainMatch.of(
                annotations.contains(LibraryTypes.simple(type)),
                certain.filter(each -> each.contains(type)).isPresent());
    }

    UncertainMatch isOfBean(String pattern) {
        // The dots in a bean's name separate nothing.
        String flat = pattern.replace('.', '/');
        return beans.get().stream()
                .map(bean -> bean.replace('.', '/'))
                .map(bean -> UncertainMatch.of(
                        matches(flat.toLowerCase(Locale.ROOT), bean.toLowerCase(Locale.ROOT)), matches(flat, bean)))
                .reduce(UncertainMatch::either)
                .orElse(UncertainMatch.MAYBE);
    }

    /** {@code *} stands for any part of one name, and {@code ..} for any packages and classes between two names. */
    private static boolean matches(String pattern, String name) {
        boolean[] ends = new boolean[name.length() + 1];
        ends[0] = true;
        for (int i = 0; i < pattern.length(); i++) {
            char next = pattern.charAt(i);
            boolean skipsNames = next == '.' && i > 0 && pattern.charAt(i - 1) == '.';
            boolean[] after = new boolean[ends.length];
            boolean hasBegun = false;
            for (int end = 0; end < ends.length; end++) {
                char last = end == 0 ? ' ' : name.charAt(end - 1);
                hasBegun |= ends[end];
                after[end] = skipsNames
                        ? hasBegun && last == '.'
                        : next == '*'
                                ? ends[end] || (end > 0 && after[end - 1] && last != '.')
                                : end > 0 && ends[end - 1] && last == next;
            }
            ends = after;
        }
        return ends[name.length()];
    }
}
