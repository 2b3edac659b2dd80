package dev.fencing.java.program.kotlin;

import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.classpath.BytecodeInstruction;
import dev.fencing.java.program.classpath.ClassFile.Ref;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Decompiles the instructions for constants, fields, arrays and casts. */
record FieldDecompiler(BodyDecompiler body) {

    /** The fields in which a state machine keeps its state. */
    private static final Pattern SPILLED = Pattern.compile("label|[A-Z]\\$\\d+");

    private static final List<String> ARRAYS =
            List.of("boolean", "char", "float", "double", "byte", "short", "int", "long");

    static StackValue constant(BodyDecompiler body, Object constant) {
        KotlinClasses classes = body.unit().classes();
        if (constant instanceof Type type) {
            return StackValue.stable(classes.type(type.getClassName()) + ".class", "java.lang.Class");
        }
        String text = (String) constant;
        return StackValue.stable(
                body.mark()
                        + classes.constants(text).stream()
                                .filter(field -> body.unit().source().mentions(field.name()))
                                .min(Comparator.comparing(
                                        field -> !body.file().name().startsWith(field.owner())))
                                .map(field -> classes.type(field.owner()) + "." + classes.member(field.name()))
                                .orElseGet(() -> TextMarks.literal(text)),
                StackValue.STRING);
    }

    /** @param isStraight whether the instruction runs whenever its method does */
    void access(int code, Ref field, boolean isStraight) {
        KotlinClasses classes = body.unit().classes();
        Optional<StackValue> stored =
                code == Opcodes.PUTFIELD || code == Opcodes.PUTSTATIC ? Optional.of(body.pop()) : Optional.empty();
        StackValue holder =
                code >= Opcodes.GETFIELD ? body.pop() : StackValue.stable(classes.type(field.owner()), field.owner());
        Optional<StackValue> captured = body.context().captured().apply(field);
        boolean isState = classes.isAnonymous(field.owner())
                && SPILLED.matcher(field.name()).matches();
        String name =
                holder.source() + "." + (field.name().equals("Companion") ? "INSTANCE$" : classes.member(field.name()));
        if (stored.isPresent()) {
            String value = stored.get().to(field.result());
            boolean isOwn = code == Opcodes.PUTSTATIC || holder.text().equals("this");
            if (captured.isPresent() || isState) {
                body.discard(stored.get());
            } else if (!(isStraight && isOwn && body.context().construction().initialize(body.file(), field, value))) {
                String appended = "(" + name + " + ";
                body.emit(
                        field.result().equals(StackValue.STRING) && value.startsWith(appended) && value.endsWith(")")
                                ? name + " += (\"\" + " + value.substring(appended.length()) + ";"
                                : name + " = " + value + ";");
            }
        } else if (captured.isPresent() || isState) {
            body.push(captured.orElse(StackValue.UNKNOWN.typed(field.result())));
        } else if (field.name().equals("TYPE") && field.owner().startsWith("java.lang.")) {
            body.push(StackValue.stable(holder.text() + ".class", field.result()));
        } else if (code == Opcodes.GETSTATIC && classes.isAnonymous(field.owner())) {
            body.push(new ClosureDecompiler(body).create(field.owner(), List.of(), List.of()));
        } else if (Coroutines.kindOf(field.result()) != StackValue.Kind.COMPUTED) {
            body.push(StackValue.stable(name, field.result()).as(Coroutines.kindOf(field.result())));
        } else {
            boolean isFinal = field.result().equals("kotlin.Unit") || classes.isFinal(field);
            body.push(
                    isFinal && holder.isStable()
                            ? StackValue.stable(name, field.result())
                            : StackValue.computed(name, field.result()));
        }
    }

    /** @param isLiteral whether a new array is only filled and passed on, as for a variable number of arguments */
    void arrayOrType(BytecodeInstruction opcode, boolean isLiteral) {
        int code = opcode.code();
        KotlinClasses classes = body.unit().classes();
        if (code >= Opcodes.IALOAD && code <= Opcodes.SALOAD) {
            StackValue index = body.pop();
            StackValue array = body.pop();
            String type = array.type().endsWith("[]")
                    ? array.type().substring(0, array.type().length() - 2)
                    : List.of("int", "long", "double", "double", StackValue.OBJECT, "int", "char", "int")
                            .get(code - Opcodes.IALOAD);
            body.push(StackValue.computed(array.source() + "[" + index.text() + "]", type));
        } else if (code >= Opcodes.IASTORE && code <= Opcodes.SASTORE) {
            storeElement(body.pop(), body.pop(), body.pop());
        } else if (code == Opcodes.NEWARRAY || code == Opcodes.ANEWARRAY) {
            String element =
                    code == Opcodes.NEWARRAY ? ARRAYS.get(opcode.operand() - Opcodes.T_BOOLEAN) : opcode.type();
            String size = body.pop().text();
            body.push(
                    isLiteral && size.matches("\\d+")
                            ? new StackValue(
                                    classes.type(element) + "[]",
                                    element + "[]",
                                    StackValue.Kind.ARRAY,
                                    new ArrayList<>())
                            : StackValue.computed(
                                    "(new "
                                            + classes.type(element + "[]")
                                                    .replaceFirst("\\[]", Matcher.quoteReplacement("[" + size + "]"))
                                            + ")",
                                    element + "[]"));
        } else if (code == Opcodes.ARRAYLENGTH) {
            body.push(StackValue.computed(body.pop().source() + ".length", "int"));
        } else if (code == Opcodes.CHECKCAST) {
            body.push(cast(body.pop(), opcode.type()));
        } else if (code == Opcodes.INSTANCEOF) {
            body.push(StackValue.computed(
                    "(" + body.pop().source() + " instanceof " + classes.type(opcode.type()) + ")", "boolean"));
        } else if (code == Opcodes.MONITORENTER || code == Opcodes.MONITOREXIT) {
            body.discard(body.pop());
        } else {
            throw new IllegalArgumentException("the instruction " + code);
        }
    }

    private void storeElement(StackValue value, StackValue index, StackValue array) {
        if (array.kind() == StackValue.Kind.ARRAY) {
            array.parts().add(value);
        } else {
            body.emit(array.source() + "[" + index.text() + "] = " + value.to(value.type()) + ";");
        }
    }

    /**
     * Kotlin also casts to supertypes. Those casts are dropped, because they would hide the class and its arguments.
     */
    private StackValue cast(StackValue value, String type) {
        KotlinClasses classes = body.unit().classes();
        if ((value.kind() != StackValue.Kind.COMPUTED && value.kind() != StackValue.Kind.STABLE)
                || value.text().equals("this")
                || value.equals(StackValue.NULL)
                || classes.isSubtype(value.type(), type)) {
            return value;
        } else if (KotlinLibrary.isGeneric(type)
                || type.equals("java.lang.Number")
                || type.equals("java.lang.CharSequence")) {
            return value.type().equals(StackValue.OBJECT) ? value.typed(type) : value;
        } else if (!value.type().equals(StackValue.OBJECT)
                && classes.find(type).isEmpty()
                && KotlinLibrary.isWidened(type)) {
            return value;
        }
        return value.castTo(type, classes);
    }
}
