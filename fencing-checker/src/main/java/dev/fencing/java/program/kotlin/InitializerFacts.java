package dev.fencing.java.program.kotlin;

import dev.fencing.java.program.classpath.ClassFile;
import dev.fencing.java.program.classpath.ClassFile.Ref;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What the code that initializes a class or object says about its declaration. */
final class InitializerFacts {

    private final boolean movesInitializers;
    private final Map<String, String> initializers = new HashMap<>();
    private final Set<Ref> assigned = new HashSet<>();
    private String superCall = "";

    /** @param movesInitializers whether the code is the only one that initializes the fields of its class */
    InitializerFacts(boolean movesInitializers) {
        this.movesInitializers = movesInitializers;
    }

    /** Takes a field's first value as its initializer if that depends on no variable, and returns whether it has. */
    boolean initialize(ClassFile owner, Ref field, String value) {
        return movesInitializers
                && assigned.add(field)
                && !TextMarks.VARIABLE.matcher(value).find()
                && owner.fields().stream().anyMatch(each -> each.ref().equals(field))
                && initializers.putIfAbsent(field.name(), value) == null;
    }

    Optional<String> initializer(String field) {
        return Optional.ofNullable(initializers.get(field));
    }

    void callSuper(String call) {
        superCall = call;
    }

    /** Returns the call of another constructor, which Java wants before all other statements. */
    String superCall() {
        return superCall;
    }

    /** Returns what has been moved out of the code, as statements. */
    String moved() {
        return (superCall.isEmpty() ? "" : superCall + ";\n")
                + initializers.values().stream()
                        .map(each -> "field = " + each + ";\n")
                        .collect(Collectors.joining());
    }

    void clear() {
        initializers.clear();
        superCall = "";
    }
}
