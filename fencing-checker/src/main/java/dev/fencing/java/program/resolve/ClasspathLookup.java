package dev.fencing.java.program.resolve;

import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.Callee;
import java.util.List;
import java.util.Optional;

/** Looks up classes that have no source. */
public interface ClasspathLookup {

    /** Returns a lookup that finds no classes. */
    static ClasspathLookup none() {
        return new ClasspathLookup() {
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

    /** Returns the value of a string constant. */
    Optional<String> constant(String type, String field);

    /** The methods of a type, its supertypes' included, that have this name and so many parameters. */
    List<Callee> methods(String type, String name, int arguments);

    /** The qualified names of all types that a type extends or implements, directly or not. */
    List<String> supertypes(String type);

    /** A class that is mapped to a table, or that such classes extend or embed, with its fields and annotations. */
    Optional<TypeDeclaration> mapped(String type);

    /** The declaration of a compiled class: qualified names throughout, and no method bodies. */
    default Optional<TypeDeclaration> signature(String type) {
        return mapped(type);
    }

    /** Returns the compiled classes below a package. The first call for a package reads them all. */
    default Optional<CompiledPackage> classesBelow(String rootPackage) {
        return Optional.empty();
    }

    /** Returns the compiled subtypes of a type below a package. */
    default List<String> subtypes(String type, String rootPackage) {
        return classesBelow(rootPackage).map(each -> each.subtypes(type)).orElse(List.of());
    }

    /** Whether a class with this qualified name exists. */
    default boolean exists(String type) {
        return !supertypes(type).isEmpty();
    }

    /** The qualified names of compiled entities and repositories, which code can use without an import. */
    default List<String> entities() {
        return List.of();
    }

    /** Whether a class of this module that is not being recompiled has a {@code @ClaimStatement} method. */
    default boolean hasClaimStatements() {
        return false;
    }

    /**
     * Whether a compiled method or class with this simple name may involve the annotations or the runtime of Fencing.
     */
    default boolean mayUseFencing(String name) {
        return true;
    }

    /**
     * Whether a constructor of a compiled class may take an epoch or token. This is cheaper than {@link #signature}.
     */
    default boolean mayHoldEpoch(String type) {
        return true;
    }

    /** Returns the methods of this name that a compiled class declares, with bodies derived from their bytecode. */
    default List<Method> code(String type, String name) {
        return List.of();
    }

    default boolean isPublic(String type) {
        return true;
    }
}
