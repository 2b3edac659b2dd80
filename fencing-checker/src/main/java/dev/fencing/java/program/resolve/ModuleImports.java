package dev.fencing.java.program.resolve;

import dev.fencing.java.libraries.Libraries;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the packages that {@code import module} makes available. */
final class ModuleImports {

    private static final ModuleFinder JDK = ModuleFinder.ofSystem();

    private ModuleImports() {}

    /** {@code types} holds the types among the sources. */
    static Stream<String> packages(String module, Set<String> types) {
        return JDK.find(module).isPresent() ? exported(module) : namedLike(module, types);
    }

    private static Stream<String> exported(String module) {
        return JDK.find(module).map(ModuleReference::descriptor).stream()
                .flatMap(descriptor -> Stream.concat(
                        descriptor.exports().stream()
                                .filter(each -> !each.isQualified())
                                .map(ModuleDescriptor.Exports::source)
                                .sorted(),
                        descriptor.requires().stream()
                                .filter(each ->
                                        each.modifiers().contains(ModuleDescriptor.Requires.Modifier.TRANSITIVE))
                                .map(ModuleDescriptor.Requires::name)
                                .sorted()
                                .flatMap(ModuleImports::exported)))
                .distinct();
    }

    /**
     * The descriptor of another module is not at hand, so its name decides: {@code spring.jdbc} stands for the known
     * packages with a part that starts with {@code spring}, followed by {@code jdbc}.
     */
    private static Stream<String> namedLike(String module, Set<String> types) {
        Pattern name = Pattern.compile(
                Stream.of(module.split("\\.")).map(Pattern::quote).collect(Collectors.joining("\\w*\\.", "\\b", "")));
        return Stream.concat(
                Stream.of(module),
                Stream.concat(Libraries.ALL.byType().keySet().stream(), types.stream())
                        .map(Names::parent)
                        .filter(parent -> !parent.isEmpty()
                                && Character.isLowerCase(Names.simple(parent).charAt(0)))
                        .filter(name.asPredicate())
                        .distinct()
                        .sorted());
    }
}
