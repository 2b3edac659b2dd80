package dev.fencing.java.program.resolve;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** What the constant pools of the compiled classes in a package and its subpackages show, without their code. */
public interface CompiledPackage {
    /** How the descriptor of one of Fencing's annotations begins. */
    String ANNOTATIONS = "Ldev/fencing/annotations/";

    /** A class, and the names of those of its methods that may be meant; all of them if there are none. */
    record Methods(String type, Set<String> names) {}

    /** Returns the classes that extend a type. */
    List<String> subtypes(String type);

    /** Returns the classes that are declared within a class. */
    List<String> nested(String type);

    /** Returns the names of all methods and fields that the classes use. */
    Set<String> usedNames();

    /** Returns the methods that use a method or field of this name on one of some classes. */
    List<Methods> users(String name, Predicate<String> owners);

    /** Returns the classes that have such a string, in their code or in an annotation. */
    List<String> withString(Predicate<String> wanted);

    /** Returns the classes whose names and descriptors contain some ASCII text. */
    List<String> naming(String text);

    /** Returns the classes that use a class of another package that has an annotation of Fencing. */
    List<String> usingAnnotatedClasses();

    /** Returns the interfaces that directly extend one of some types. */
    List<String> interfacesBelow(Predicate<String> parents);
}
