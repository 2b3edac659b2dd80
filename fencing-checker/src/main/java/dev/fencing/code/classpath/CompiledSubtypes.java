package dev.fencing.code.classpath;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Finds the compiled classes that extend a type or call a method. It reads every class of a package and its
 * subpackages, once.
 */
final class CompiledSubtypes {

    private record Index(Map<String, List<String>> children, Map<String, List<String>> callers) {}

    private final Function<String, List<byte[]>> classesBelow;
    private final Map<String, Index> byPackage = new HashMap<>();

    CompiledSubtypes(Function<String, List<byte[]>> classesBelow) {
        this.classesBelow = classesBelow;
    }

    List<String> of(String type, String rootPackage) {
        Map<String, List<String>> children =
                byPackage.computeIfAbsent(rootPackage, this::read).children();
        Set<String> found = new TreeSet<>();
        for (Deque<String> pending = new ArrayDeque<>(List.of(type)); !pending.isEmpty(); ) {
            children.getOrDefault(pending.pop(), List.of()).stream()
                    .filter(found::add)
                    .forEach(pending::add);
        }
        return List.copyOf(found);
    }

    List<String> callers(String method, String rootPackage) {
        return byPackage.computeIfAbsent(rootPackage, this::read).callers().getOrDefault(method, List.of());
    }

    private Index read(String rootPackage) {
        Map<String, List<String>> callers = new HashMap<>();
        Map<String, List<String>> children = new HashMap<>();
        for (byte[] content : classesBelow.apply(rootPackage)) {
            Bytecode type = new Bytecode(content);
            type.supertypes()
                    .forEach(parent -> children.computeIfAbsent(parent, key -> new ArrayList<>())
                            .add(type.name()));
            type.calledMethods()
                    .forEach(method -> callers.computeIfAbsent(method, key -> new ArrayList<>())
                            .add(type.name()));
        }
        return new Index(children, callers);
    }
}
