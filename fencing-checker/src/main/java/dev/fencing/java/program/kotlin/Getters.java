package dev.fencing.java.program.kotlin;

import dev.fencing.java.program.classpath.ClassFile;
import dev.fencing.java.program.classpath.ClassFile.Declared;
import dev.fencing.java.program.classpath.ClassFile.Ref;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;

/**
 * Recognises the getters that the compiler writes for a {@code val}. The analysis learns more from the field itself.
 */
record Getters(KotlinClasses classes) {

    /** Returns the static field that a getter of a file, an object or a companion returns. */
    Optional<Ref> constant(Declared method) {
        return plain(method, 2)
                .flatMap(code -> code.member(0)
                        .flatMap(read ->
                                code.at(0).code() == Opcodes.GETSTATIC ? Optional.of(read) : throughAccessor(read)))
                .filter(classes::isFinal)
                .filter(any -> !classes.isOverridden(method.ref()));
    }

    /** Whether a getter only returns a final field of its object, and no subclass overrides it. */
    boolean returnsOwnField(Declared method) {
        return plain(method, 3)
                        .flatMap(code -> code.member(code.next(0)))
                        .filter(classes::isFinal)
                        .isPresent()
                && !classes.isOverridden(method.ref());
    }

    /** Whether code outside a class can read its static field through a getter. */
    boolean exposes(ClassFile owner, Ref field) {
        return Stream.concat(Stream.of(owner), classes.find(owner.name() + "$Companion").stream())
                .anyMatch(type -> type.methods().stream()
                        .filter(each -> each.name().equalsIgnoreCase("get" + field.name()))
                        .anyMatch(each -> constant(each).isPresent()));
    }

    private static Optional<MethodInstructions> plain(Declared method, int instructions) {
        return Optional.of(method)
                .filter(each ->
                        each.name().startsWith("get") && each.ref().parameters().isEmpty() && each.hasCode())
                .map(MethodInstructions::new)
                .filter(code -> code.instructions().size() == instructions);
    }

    /** A companion's fields are in the enclosing class. */
    private Optional<Ref> throughAccessor(Ref call) {
        if (!call.name().endsWith("$cp")) {
            return Optional.empty();
        }
        return classes.find(call.owner())
                .flatMap(outer -> outer.method(call.name(), call.parameters())
                        .flatMap(each -> new MethodInstructions(each).member(0)));
    }
}
