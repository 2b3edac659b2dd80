package dev.fencing.code.classpath;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardLocation;

/** Finds the compiled classes that extend a type. It reads every class of a package and its subpackages, once. */
final class CompiledSubtypes {

    private final JavaFileManager files;
    private final Map<String, Map<String, List<String>>> byPackage = new HashMap<>();

    CompiledSubtypes(JavaFileManager files) {
        this.files = files;
    }

    List<String> of(String type, String rootPackage) {
        Map<String, List<String>> children = byPackage.computeIfAbsent(rootPackage, this::read);
        Set<String> found = new TreeSet<>();
        for (Deque<String> pending = new ArrayDeque<>(List.of(type)); !pending.isEmpty(); ) {
            children.getOrDefault(pending.pop(), List.of()).stream()
                    .filter(found::add)
                    .forEach(pending::add);
        }
        return List.copyOf(found);
    }

    private Map<String, List<String>> read(String rootPackage) {
        Map<String, List<String>> children = new HashMap<>();
        try {
            List<JavaFileManager.Location> locations = new ArrayList<>(List.of(StandardLocation.CLASS_PATH));
            if (files.hasLocation(StandardLocation.MODULE_PATH)) {
                files.listLocationsForModules(StandardLocation.MODULE_PATH).forEach(locations::addAll);
            }
            for (JavaFileManager.Location location : locations) {
                for (JavaFileObject file :
                        files.list(location, rootPackage, Set.of(JavaFileObject.Kind.CLASS), !rootPackage.isEmpty())) {
                    try (InputStream content = file.openInputStream()) {
                        Bytecode type = new Bytecode(content.readAllBytes());
                        type.supertypes()
                                .forEach(parent -> children.computeIfAbsent(parent, key -> new ArrayList<>())
                                        .add(type.name()));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return children;
    }
}
