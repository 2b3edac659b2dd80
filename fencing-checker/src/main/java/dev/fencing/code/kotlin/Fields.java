package dev.fencing.code.kotlin;

import dev.fencing.code.classpath.ClassFile.Ref;
import dev.fencing.code.classpath.Opcode;
import dev.fencing.code.library.KotlinLibrary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decompiles the instructions for constants, fields, arrays and casts. */
record Fields(Body body) {

    /** The fields in which a state machine keeps its state. */
    private static final Pattern SPILLED = Pattern.compile("label|[A-Z]\\$\\d+");

    private static final List<String> ARRAYS =
            List.of("boolean", "char", "float", "double", "byte", "short", "int", "long");

    static Value constant(Body body, Object constant) {
        KotlinClasses classes = body.unit().classes();
        if (constant instanceof Number number) {
            return Value.number(number);
        } else if (constant instanceof Ref type) {
            return Value.stable(classes.type(type.owner()) + ".class", type.result());
        }
        String text = (String) constant;
        return Value.stable(
                body.mark()
                        + classes.constants(text).stream()
                                .filter(field -> body.unit().source().mentions(field.name()))
                                .min(Comparator.comparing(
                                        field -> !body.file().name().startsWith(field.owner())))
                                .map(field -> classes.type(field.owner()) + "." + classes.member(field.name()))
                                .orElseGet(() -> Marks.literal(text)),
                Value.STRING);
    }

    /** @param isStraight whether the instruction runs whenever its method does */
    void access(int code, Ref field, boolean isStraight) {
        KotlinClasses classes = body.unit().classes();
        Optional<Value> stored =
                code == Opcode.PUTFIELD || code == Opcode.PUTSTATIC ? Optional.of(body.pop()) : Optional.empty();
        Value holder = code >= Opcode.GETFIELD ? body.pop() : Value.stable(classes.type(field.owner()), field.owner());
        Optional<Value> captured = body.context().captured().apply(field);
        boolean isState = classes.isAnonymous(field.owner())
                && SPILLED.matcher(field.name()).matches();
        String name =
                holder.source() + "." + (field.name().equals("Companion") ? "INSTANCE$" : classes.member(field.name()));
        if (stored.isPresent()) {
            String value = stored.get().to(field.result());
            boolean isOwn = code == Opcode.PUTSTATIC || holder.text().equals("this");
            if (captured.isPresent() || isState) {
                body.discard(stored.get());
            } else if (!(isStraight && isOwn && body.context().construction().initialize(body.file(), field, value))) {
                String appended = "(" + name + " + ";
                body.emit(
                        field.result().equals(Value.STRING) && value.startsWith(appended) && value.endsWith(")")
                                ? name + " += (\"\" + " + value.substring(appended.length()) + ";"
                                : name + " = " + value + ";");
            }
        } else if (captured.isPresent() || isState) {
            body.push(captured.orElse(Value.UNKNOWN.typed(field.result())));
        } else if (field.name().equals("TYPE") && field.owner().startsWith("java.lang.")) {
            body.push(Value.stable(holder.text() + ".class", field.result()));
        } else if (code == Opcode.GETSTATIC && classes.isAnonymous(field.owner())) {
            body.push(new Closures(body).create(field.owner(), List.of(), List.of()));
        } else if (Coroutines.kindOf(field.result()) != Value.Kind.COMPUTED) {
            body.push(Value.stable(name, field.result()).as(Coroutines.kindOf(field.result())));
        } else {
            boolean isFinal = field.result().equals("kotlin.Unit") || classes.isFinal(field);
            body.push(
                    isFinal && holder.isStable()
                            ? Value.stable(name, field.result())
                            : Value.computed(name, field.result()));
        }
    }

    /** @param isLiteral whether a new array is only filled and passed on, as for a variable number of arguments */
    void arrayOrType(Opcode opcode, boolean isLiteral) {
        int code = opcode.code();
        KotlinClasses classes = body.unit().classes();
        if (code >= 46 && code <= 53) {
            Value index = body.pop();
            Value array = body.pop();
            String type = array.type().endsWith("[]")
                    ? array.type().substring(0, array.type().length() - 2)
                    : List.of("int", "long", "double", "double", Value.OBJECT, "int", "char", "int")
                            .get(code - 46);
            body.push(Value.computed(array.source() + "[" + index.text() + "]", type));
        } else if (code >= Opcode.IASTORE && code <= Opcode.SASTORE) {
            storeElement(body.pop(), body.pop(), body.pop());
        } else if (code == 188 || code == 189) {
            String element =
                    code == 188 ? ARRAYS.get(opcode.operand() - 4) : body.file().type(opcode.operand());
            String size = body.pop().text();
            body.push(
                    isLiteral && size.matches("\\d+")
                            ? new Value(
                                    classes.type(element) + "[]", element + "[]", Value.Kind.ARRAY, new ArrayList<>())
                            : Value.computed(
                                    "(new "
                                            + classes.type(element + "[]")
                                                    .replaceFirst("\\[]", Matcher.quoteReplacement("[" + size + "]"))
                                            + ")",
                                    element + "[]"));
        } else if (code == 190) {
            body.push(Value.computed(body.pop().source() + ".length", "int"));
        } else if (code == Opcode.CHECKCAST) {
            body.push(cast(body.pop(), body.file().type(opcode.operand())));
        } else if (code == 193) {
            body.push(Value.computed(
                    "(" + body.pop().source() + " instanceof "
                            + classes.type(body.file().type(opcode.operand())) + ")",
                    "boolean"));
        } else if (code == 194 || code == 195) {
            body.discard(body.pop());
        } else {
            throw new IllegalArgumentException("the instruction " + code);
        }
    }

    private void storeElement(Value value, Value index, Value array) {
        if (array.kind() == Value.Kind.ARRAY) {
            array.parts().add(value);
        } else {
            body.emit(array.source() + "[" + index.text() + "] = " + value.to(value.type()) + ";");
        }
    }

    /**
     * Kotlin also casts to supertypes. Those casts are dropped, because they would hide the class and its arguments.
     */
    private Value cast(Value value, String type) {
        KotlinClasses classes = body.unit().classes();
        if ((value.kind() != Value.Kind.COMPUTED && value.kind() != Value.Kind.STABLE)
                || value.text().equals("this")
                || value.equals(Value.NULL)
                || classes.isSubtype(value.type(), type)) {
            return value;
        } else if (KotlinLibrary.isGeneric(type)
                || type.equals("java.lang.Number")
                || type.equals("java.lang.CharSequence")) {
            return value.type().equals(Value.OBJECT) ? value.typed(type) : value;
        } else if (!value.type().equals(Value.OBJECT)
                && classes.find(type).isEmpty()
                && KotlinLibrary.isWidened(type)) {
            return value;
        }
        return new Value("((" + classes.type(type) + ") " + value.source() + ")", type, value.kind(), List.of());
    }
}
