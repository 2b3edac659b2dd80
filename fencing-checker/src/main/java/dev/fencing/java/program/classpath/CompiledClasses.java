package dev.fencing.java.program.classpath;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.program.resolve.CompiledPackage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Indexes some class files by their supertypes and by the members that they use. */
final class CompiledClasses implements CompiledPackage {
    private record Use(Bytecode user, int constant) {}

    private final List<Bytecode> classes;
    private final Function<String, Optional<byte[]>> classFiles;
    private final Map<String, List<String>> children = new HashMap<>();
    private final Map<String, List<Use>> uses = new TreeMap<>();

    CompiledClasses(List<byte[]> contents, Function<String, Optional<byte[]>> classFiles) {
        this.classFiles = classFiles;
        this.classes = contents.stream().map(Bytecode::new).toList();
        Map<String, List<Use>> found = new HashMap<>();
        for (Bytecode type : classes) {
            type.supertypes()
                    .forEach(parent -> children.computeIfAbsent(parent, key -> new ArrayList<>())
                            .add(type.name()));
            type.members()
                    .forEach(constant -> found.computeIfAbsent(type.memberName(constant), key -> new ArrayList<>(2))
                            .add(new Use(type, constant)));
        }
        uses.putAll(found);
    }

    @Override
    public List<String> subtypes(String type) {
        Set<String> found = Worklist.closure(
                children.getOrDefault(type, List.of()), next -> children.getOrDefault(next, List.of()).stream());
        return found.stream().sorted().toList();
    }

    @Override
    public List<String> nested(String type) {
        String prefix = type + ".";
        return names(each -> each.name().startsWith(prefix));
    }

    @Override
    public Set<String> usedNames() {
        return uses.keySet();
    }

    @Override
    public List<Methods> users(String name, Predicate<String> owners) {
        return uses.getOrDefault(name, List.of()).stream()
                .filter(use -> owners.test(use.user().memberOwner(use.constant())))
                .map(use -> new Methods(use.user().name(), use.user().methodsUsing(use.constant())))
                .toList();
    }

    @Override
    public List<String> withString(Predicate<String> wanted) {
        return names(type -> type.textsWith(' ').anyMatch(wanted));
    }

    @Override
    public List<String> naming(String text) {
        return names(type -> type.contains(text));
    }

    @Override
    public List<String> usingAnnotatedClasses() {
        Map<String, Boolean> annotated = new HashMap<>();
        // The callers of these classes are found through their methods.
        classes.forEach(type -> annotated.put(type.binaryName(), false));
        return names(type -> type.namedClasses().anyMatch(name -> annotated.computeIfAbsent(name, this::isAnnotated)));
    }

    private boolean isAnnotated(String binaryName) {
        return !binaryName.startsWith("java.")
                && !binaryName.startsWith("[")
                && classFiles
                        .apply(binaryName)
                        .filter(content -> new Bytecode(content).contains(ANNOTATIONS))
                        .isPresent();
    }

    @Override
    public List<String> interfacesBelow(Predicate<String> parents) {
        return names(type -> type.isInterface() && type.supertypes().stream().anyMatch(parents));
    }

    private List<String> names(Predicate<Bytecode> wanted) {
        return classes.stream().filter(wanted).map(Bytecode::name).toList();
    }
}
