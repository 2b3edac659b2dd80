package dev.fencing.code;

import dev.fencing.code.resolve.ClasspathLookup;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.value.Callee;
import java.util.List;
import java.util.Optional;

/**
 * Describes the classes that are not among the sources: those on the class path, if there is one.
 *
 * <p>Released API: keep its name, package and public members.
 */
public interface Outside extends ClasspathLookup {

    @Override
    Optional<String> constant(String type, String field);

    @Override
    List<Callee> methods(String type, String name, int arguments);

    @Override
    List<String> supertypes(String type);

    @Override
    Optional<TypeDeclaration> mapped(String type);

    /** Returns a lookup that finds no classes. */
    static Outside unknown() {
        return new Outside() {
            @Override
            public boolean mayUseFencing(String name) {
                return false;
            }

            @Override
            public Optional<String> constant(String type, String field) {
                return Optional.empty();
            }

            @Override
            public List<Callee> methods(String type, String name, int arguments) {
                return List.of();
            }

            @Override
            public Optional<TypeDeclaration> mapped(String type) {
                return Optional.empty();
            }

            @Override
            public List<String> supertypes(String type) {
                return List.of();
            }
        };
    }
}
