package dev.fencing.java.program.kotlin;

import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.classpath.BytecodeInstruction;
import dev.fencing.java.program.classpath.ClassFile;
import dev.fencing.java.program.classpath.ClassFile.Declared;
import dev.fencing.java.program.classpath.ClassFile.Ref;
import dev.fencing.java.program.kotlin.CallLedger.Dropped;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;

/** Decompiles calls. It replaces those of the compiler's own methods by what the Kotlin source says. */
record CallDecompiler(BodyDecompiler body) {

    private static final String CONSTRUCTOR = "<init>";
    private static final String DEFAULT = "$default";
    private static final List<String> HALVES = List.of("getFirst", "getSecond", "component1", "component2");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$(\\d|\\*)");
    private static final Pattern MARGIN = Pattern.compile("(\\\\n|^[^\"]*+\")[ \\t]*+\\|");

    void invoke(int code, Ref method) {
        List<StackValue> arguments = body.pop(method.parameters().size());
        call(code, method, code == Opcodes.INVOKESTATIC ? Optional.empty() : Optional.of(body.pop()), arguments);
    }

    void call(int code, Ref method, Optional<StackValue> receiver, List<StackValue> arguments) {
        Optional<ClassFile> owner = classes().find(method.owner());
        Optional<Declared> declared = owner.flatMap(type -> type.method(method.name(), method.parameters()));
        List<StackValue> operands =
                Stream.concat(receiver.stream(), arguments.stream()).toList();
        if (method.name().endsWith(DEFAULT)
                || method.parameters().contains("kotlin.jvm.internal.DefaultConstructorMarker")) {
            withDefaults(method, receiver, arguments);
        } else if (method.name().equals(CONSTRUCTOR)) {
            construct(method, receiver.orElseThrow(), arguments);
        } else if (declared.isPresent() && isAccessor(declared.get(), receiver)) {
            body.dropCall(Dropped.INLINED);
            // Only an accessor is sure to evaluate each of its arguments once.
            List<StackValue> values = operands.stream()
                    .map(each -> method.name().startsWith("access$") ? each : body.keep(each))
                    .toList();
            List<String> types = Stream.concat(receiver.map(StackValue::type).stream(), method.parameters().stream())
                    .toList();
            inline(owner.orElseThrow(), new MethodInstructions(declared.get()), BodyDecompiler.slots(values, types))
                    .ifPresent(body::push);
        } else if (method.owner().endsWith("$DefaultImpls")) {
            String type = method.owner().substring(0, method.owner().lastIndexOf('$'));
            call(
                    Opcodes.INVOKESPECIAL,
                    withoutReceiver(type, method.name(), method),
                    Optional.of(arguments.get(0)),
                    arguments.subList(1, arguments.size()));
        } else if (!replaced(method, operands)) {
            boolean isSuper = code == Opcodes.INVOKESPECIAL
                    && !declared.filter(each -> each.is(Opcodes.ACC_PRIVATE)).isPresent();
            String target = receiver.map(each -> each.text().equals("this")
                            ? isSuper ? "super." : ""
                            : withOwner(each, method).source() + ".")
                    .orElse(classes().type(method.owner()) + ".");
            StackValue result = StackValue.computed(
                    body.callMark()
                            + target
                            + body.callMark()
                            + classes().member(method.name())
                            + list(method, arguments),
                    method.result());
            body.push(result.as(Coroutines.kindOf(method, operands)));
        }
    }

    /**
     * A receiver without a class, as after the branches of an {@code if}, gets that of the instruction. So does an
     * object of a library, whose static fields the analysis does not know.
     */
    StackValue withOwner(StackValue receiver, Ref method) {
        boolean isLibraryObject =
                classes().find(receiver.type()).isEmpty() && receiver.text().matches("[\\w.]+\\.INSTANCE\\$?");
        return (receiver.type().equals(StackValue.OBJECT) || isLibraryObject)
                        && !KotlinLibrary.isGeneric(method.owner())
                ? receiver.castTo(method.owner(), classes())
                : receiver;
    }

    private KotlinClasses classes() {
        return body.unit().classes();
    }

    /** Whether a method is one that the compiler has added, so that its code belongs at the call. */
    private boolean isAccessor(Declared method, Optional<StackValue> receiver) {
        Getters getters = new Getters(classes());
        return ClassDecompiler.isLambda(method)
                || ClassDecompiler.isAdapter(method)
                || (method.is(Opcodes.ACC_PRIVATE) && method.ref().owner().endsWith("$DefaultImpls"))
                || getters.constant(method).isPresent()
                || (receiver.filter(each -> each.text().matches("(?:[\\w.$]+\\.)?this")
                                        || KotlinLibrary.isColumn(method.ref().result()))
                                .isPresent()
                        && getters.returnsOwnField(method));
    }

    private Optional<StackValue> inline(ClassFile owner, MethodInstructions code, Map<Integer, StackValue> slots) {
        BodyDecompiler.Context context =
                new BodyDecompiler.Context(slots, field -> Optional.empty(), StackValue.OBJECT, body.position());
        return new BodyDecompiler(body.unit(), owner, code, context).inlineInto(body);
    }

    private void construct(Ref method, StackValue created, List<StackValue> arguments) {
        if (created.kind() != StackValue.Kind.UNINITIALIZED) {
            boolean isOwn = method.owner().equals(body.file().name());
            body.context()
                    .construction()
                    .callSuper(body.callMark() + (isOwn ? "this" : "super") + list(method, arguments));
        } else if (classes().isAnonymous(method.owner())) {
            body.dropCall(Dropped.CLOSURE);
            body.initialize(
                    created, new ClosureDecompiler(body).create(method.owner(), method.parameters(), arguments));
        } else {
            StackValue object = StackValue.computed(
                    body.callMark() + "new " + classes().type(method.owner()) + list(method, arguments),
                    method.owner());
            body.initialize(created, object.as(Coroutines.kindOf(method, arguments)));
        }
    }

    /** Calls the function itself, with the default values of the arguments that the bit masks leave out. */
    private void withDefaults(Ref stub, Optional<StackValue> created, List<StackValue> given) {
        boolean isConstructor = stub.name().equals(CONSTRUCTOR);
        String name = isConstructor
                ? CONSTRUCTOR
                : stub.name().substring(0, stub.name().length() - DEFAULT.length());
        String type = stub.owner().replaceFirst("\\$DefaultImpls$", "");
        Optional<ClassFile> owner = classes().find(stub.owner());
        Optional<MethodInstructions> code = owner.flatMap(
                file -> file.method(stub.name(), stub.parameters()).map(MethodInstructions::new));
        int count = given.size() - 1;
        boolean hasMasks = !isConstructor
                || code.map(each ->
                                each.instructions().values().stream().anyMatch(opcode -> opcode.code() == Opcodes.IFEQ))
                        .orElse(count > 0 && stub.parameters().get(count - 1).equals("int"));
        count -= hasMasks ? (count + Integer.SIZE) / (Integer.SIZE + 1) : 0;
        List<String> types = stub.parameters().subList(0, count);
        boolean hasReceiver = !isConstructor
                && count > 0
                && types.get(0).equals(type)
                && owner.flatMap(file -> file.method(name, types))
                        .filter(each -> each.is(Opcodes.ACC_STATIC) && type.equals(stub.owner()))
                        .isEmpty();
        List<StackValue> arguments = new ArrayList<>(given.subList(0, count));
        if (code.isPresent() && hasMasks) {
            new Defaults(this, owner.orElseThrow(), stub, created)
                    .fill(arguments, given.subList(count, given.size() - 1));
        } else if (hasMasks) {
            // The mask of an extension function does not count its receiver, so only the values show what is left out.
            arguments.replaceAll(each -> each.equals(StackValue.NULL) ? StackValue.DEFAULT : each);
        }
        Ref method = new Ref(type, name, types, stub.result());
        if (hasReceiver) {
            call(
                    Opcodes.INVOKEVIRTUAL,
                    withoutReceiver(type, name, method),
                    Optional.of(arguments.get(0)),
                    arguments.subList(1, count));
        } else {
            call(isConstructor ? Opcodes.INVOKESPECIAL : Opcodes.INVOKESTATIC, method, created, arguments);
        }
    }

    /** Evaluates default values from the method that the compiler has made for them. */
    private record Defaults(CallDecompiler calls, ClassFile owner, Ref stub, Optional<StackValue> created) {

        /** Each default is compiled to: load a mask, push a bit, and, jump if zero, the value, store. */
        void fill(List<StackValue> arguments, List<StackValue> masks) {
            Declared method = owner.method(stub.name(), stub.parameters()).orElseThrow();
            MethodInstructions code = new MethodInstructions(method);
            List<String> types = Stream.concat(created.map(StackValue::type).stream(), stub.parameters().stream())
                    .toList();
            List<Integer> slots = List.copyOf(
                    new TreeSet<>(BodyDecompiler.slots(Collections.nCopies(types.size(), StackValue.NULL), types)
                            .keySet()));
            int first = created.isPresent() ? 1 : 0;
            for (int at : code.instructions().keySet()) {
                int and = code.previous(at);
                BytecodeInstruction bit = code.at(code.previous(and));
                BytecodeInstruction load = code.at(code.previous(code.previous(and)));
                int mask = slots.indexOf(load.operand()) - first - arguments.size();
                if (code.at(at).code() != Opcodes.IFEQ
                        || code.at(and).code() != Opcodes.IAND
                        || load.code() != Opcodes.ILOAD
                        || mask < 0
                        || mask >= masks.size()) {
                    continue;
                }
                StackValue bits = StackOperations.constant(bit).orElseThrow();
                if ((number(masks.get(mask)) & number(bits)) != 0) {
                    int store = code.previous(code.at(at).targets().get(0));
                    int index = slots.indexOf(code.at(store).operand()) - first;
                    MethodInstructions value = new MethodInstructions(method);
                    value.restrictTo(code.next(at), store);
                    for (int i = 0; i < index; i++) {
                        int slot = slots.get(first + i);
                        if (value.instructions().keySet().stream().anyMatch(each -> value.loads(each, slot))) {
                            arguments.set(i, calls.body().keep(arguments.get(i)));
                        }
                    }
                    List<StackValue> known =
                            Stream.concat(created.stream(), arguments.stream()).toList();
                    if (code.at(store).code() == Opcodes.ISTORE) {
                        arguments.set(
                                index,
                                calls.inline(owner, value, BodyDecompiler.slots(known, types))
                                        .orElse(StackValue.UNKNOWN));
                    }
                }
            }
        }

        private static int number(StackValue constant) {
            return Integer.parseInt(constant.text().replaceAll("[()]", ""));
        }
    }

    private static Ref withoutReceiver(String owner, String name, Ref method) {
        return new Ref(
                owner, name, method.parameters().subList(1, method.parameters().size()), method.result());
    }

    /** Writes a call of Kotlin's library as the Java code with the same meaning, and returns whether there is any. */
    private boolean replaced(Ref method, List<StackValue> values) {
        Optional<StackValue> coroutine = Coroutines.start(body, method, values);
        Optional<String> template = KotlinLibrary.inJava(method.owner(), method.name(), values.size())
                .or(() -> KotlinLibrary.asMutator(method.owner(), method.name(), method.parameters()))
                // The Java form of mapOf needs both halves of each pair.
                .filter(code -> !code.contains("Map.of($*)")
                        || elements(values).allMatch(each -> each.parts().size() == 2));
        if (coroutine.isPresent()) {
            body.push(coroutine.get());
        } else if (method.owner().equals("kotlin.text.StringsKt")
                && method.name().equals("trimMargin")) {
            body.dropCall(Dropped.OPERATOR);
            body.push(StackValue.computed(withoutMargin(values.get(0).source(), values.get(1)), StackValue.STRING));
        } else if (method.name().equals("getEntries") && method.result().equals("kotlin.enums.EnumEntries")) {
            body.push(StackValue.computed(
                    body.callMark() + "java.util.Arrays.asList(" + classes().type(method.owner()) + ".values())",
                    "java.util.List"));
        } else if (method.owner().startsWith("kotlin.") && method.name().equals("joinToString")) {
            values.subList(4, 6).forEach(body::discard);
            body.push(StackValue.computed(
                    body.callMark() + joined(method.parameters().get(0), values), StackValue.STRING));
        } else if (KotlinLibrary.isPair(method.owner())
                && HALVES.contains(method.name())
                && values.get(0).isStable()
                && !values.get(0).parts().isEmpty()) {
            body.dropCall(Dropped.OPERATOR);
            body.push(values.get(0).parts().get(HALVES.indexOf(method.name()) % 2));
        } else if (method.owner().equals("kotlin.Lazy")
                && method.name().equals("getValue")
                && body.context().result().equals(StackValue.STRING)
                && body.isGetter()) {
            // The field may be declared as the string itself.
            body.push(StackValue.computed(body.callMark() + values.get(0).source() + ".toString()", StackValue.STRING));
        } else if (template.isEmpty()) {
            return false;
        } else if (template.get().isEmpty()) {
            body.dropCall(Dropped.NO_EFFECT);
            KotlinLibrary.hint(method.owner(), method.name())
                    .ifPresentOrElse(hint -> body.check(values.get(0), hint), () -> values.forEach(body::discard));
            body.push(StackValue.NULL.typed(method.result()));
        } else if (template.get().equals("$0")) {
            body.dropCall(Dropped.CONVERSION);
            values.stream().skip(1).forEach(body::discard);
            StackValue value = KotlinLibrary.hint(method.owner(), method.name())
                    .map(values.get(0)::with)
                    .orElse(values.get(0));
            String from = method.parameters().isEmpty()
                    ? value.type()
                    : method.parameters().get(0);
            body.push(
                    value.kind() == StackValue.Kind.ARRAY
                            ? value
                            : new StackValue(value.to(from), method.result(), value.kind(), value.parts()));
        } else {
            IntStream.range(0, values.size())
                    .filter(i ->
                            !template.get().contains("$" + i) && !template.get().contains("$*"))
                    .forEach(i -> body.discard(values.get(i)));
            String text = PLACEHOLDER
                    .matcher(template.get())
                    .replaceAll(found -> Matcher.quoteReplacement(
                            found.group(1).equals("*")
                                    ? spread(values, method.result().endsWith("Map"))
                                    : argument(values.get(Integer.parseInt(found.group(1))), found.start() == 0)));
            List<StackValue> pair = method.owner().equals("kotlin.TuplesKt") ? List.copyOf(values) : List.of();
            if (!pair.isEmpty()) {
                body.dropCall(Dropped.OPERATOR);
            }
            body.push(new StackValue(body.callMark() + text, method.result(), StackValue.Kind.COMPUTED, pair));
        }
        return true;
    }

    /** A margin that is not in the expression's own literals is removed wherever the analysis finds it. */
    private static String withoutMargin(String string, StackValue prefix) {
        boolean isUsual = prefix.equals(StackValue.DEFAULT);
        return isUsual && MARGIN.matcher(string).find()
                ? MARGIN.matcher(string).replaceAll("$1")
                : string + ".replace(" + (isUsual ? "\"|\"" : prefix.text()) + ", \" \")";
    }

    /** The arguments are the elements, the separator, the prefix, the suffix, two for a limit, and a function. */
    private static String joined(String type, List<StackValue> values) {
        List<String> texts = IntStream.of(1, 2, 3)
                .mapToObj(i -> values.get(i).equals(StackValue.DEFAULT)
                        ? i == 1 ? "\", \"" : "\"\""
                        : values.get(i).text())
                .toList();
        String elements = values.get(0).source();
        boolean maps = !values.get(6).equals(StackValue.DEFAULT);
        boolean isSequence = type.equals("kotlin.sequences.Sequence");
        if (!maps && !isSequence) {
            return "(" + texts.get(1) + " + String.join(" + texts.get(0) + ", " + elements + ") + " + texts.get(2)
                    + ")";
        }
        return (isSequence
                        ? elements
                        : type.endsWith("[]") ? "java.util.Arrays.stream(" + elements + ")" : elements + ".stream()")
                + (maps ? ".map(" + values.get(6).text() + ")" : "")
                + ".collect(java.util.stream.Collectors.joining(" + String.join(", ", texts) + "))";
    }

    private static String argument(StackValue value, boolean isReceiver) {
        return isReceiver ? value.source() : value.to(value.type());
    }

    /** Lists the elements of an array, or both halves of each pair of a map. */
    private static String spread(List<StackValue> values, boolean isMap) {
        return elements(values)
                .flatMap(each -> isMap ? each.parts().stream() : Stream.of(each))
                .map(each -> each.to(each.type()))
                .collect(Collectors.joining(", "));
    }

    private static Stream<StackValue> elements(List<StackValue> values) {
        return values.stream()
                .flatMap(each -> each.kind() == StackValue.Kind.ARRAY ? each.parts().stream() : Stream.of(each));
    }

    private String list(Ref method, List<StackValue> arguments) {
        boolean mayVary = classes()
                .find(method.owner())
                .flatMap(type -> type.method(method.name(), method.parameters()))
                .map(each -> each.is(Opcodes.ACC_VARARGS))
                .orElse(true);
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            StackValue argument = arguments.get(i);
            String type = method.parameters().get(i);
            if (mayVary
                    && i == arguments.size() - 1
                    && argument.kind() == StackValue.Kind.ARRAY
                    && type.endsWith("[]")) {
                argument.parts().forEach(each -> texts.add(each.to(each.type())));
            } else {
                texts.add(argument.to(type));
            }
        }
        return "(" + String.join(", ", texts) + ")";
    }
}
