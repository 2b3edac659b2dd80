package dev.fencing.java.program.kotlin;

import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.classpath.BytecodeInstruction;
import dev.fencing.java.program.classpath.ClassFile;
import dev.fencing.java.program.classpath.ClassFile.Declared;
import dev.fencing.java.program.classpath.ClassFile.Ref;
import dev.fencing.java.program.kotlin.CallLedger.Dropped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/** Puts lambdas, references and object expressions back where they are written, and decompiles string templates. */
record ClosureDecompiler(BodyDecompiler body) {

    private static final Pattern FUNCTION = Pattern.compile("kotlin\\..*(?:Lambda|Reference\\w*)");

    StackValue dynamic(InvokeDynamicInsnNode call) {
        Ref site = Ref.of(call.bsm.getOwner(), call.name, call.desc);
        List<StackValue> values = body.pop(site.parameters().size());
        if (call.bsm.getName().equals("makeConcatWithConstants")) {
            body.dropCall(Dropped.OPERATOR);
            return concatenation(call, site, values);
        } else if (call.bsm.getName().equals("typeSwitch")) {
            body.dropCall(Dropped.OPERATOR);
            return typeSwitch(call.bsmArgs, body.keep(values.get(0)), body.keep(values.get(1)));
        } else if (!site.owner().equals("java.lang.invoke.LambdaMetafactory")) {
            throw new IllegalArgumentException("a dynamic invocation of " + call.bsm.getName());
        }
        Handle handle = (Handle) call.bsmArgs[1];
        Ref target = body.unit().classes().inPart(Ref.of(handle.getOwner(), handle.getName(), handle.getDesc()));
        Ref shape = Ref.of(handle.getOwner(), call.name, ((Type) call.bsmArgs[2]).getDescriptor());
        Optional<Declared> method = body.file()
                .method(target.name(), target.parameters())
                .filter(each -> target.owner().equals(body.file().name()));
        if (values.size() == 1 && method.filter(this::onlyInvokes).isPresent()) {
            body.dropCall(Dropped.CONVERSION);
            return values.get(0).typed(site.result());
        }
        values.replaceAll(this::captured);
        if (method.filter(each -> ClassDecompiler.isLambda(each) || ClassDecompiler.isAdapter(each))
                .isEmpty()) {
            return reference(target, shape, values, site.result());
        }
        body.dropCall(Dropped.CLOSURE);
        MethodInstructions code = new MethodInstructions(method.orElseThrow());
        List<StackValue> parameters = ClassDecompiler.parameters(body.unit(), code, method.get(), values.size());
        values.addAll(parameters);
        BodyDecompiler.Context context = new BodyDecompiler.Context(
                BodyDecompiler.slots(values, target.parameters()),
                body.context().captured(),
                target.result(),
                body.position());
        return lambda(parameters, new BodyDecompiler(body.unit(), body.file(), code, context).source(), site.result());
    }

    /** Returns an instance of an anonymous class. */
    StackValue create(String name, List<String> types, List<StackValue> given) {
        ClassFile type = body.unit().classes().find(name).orElseThrow();
        if (name.contains("$sam$") && given.size() == 1) {
            return given.get(0);
        }
        boolean isFunction = FUNCTION.matcher(type.supertypes().get(0)).matches();
        List<StackValue> arguments = new ArrayList<>(List.of(StackValue.stable("this", name)));
        for (StackValue value : given) {
            boolean isOuter = !isFunction && value.text().equals("this");
            arguments.add(
                    isOuter
                            ? StackValue.stable(body.unit().classes().type(value.type()) + ".this", value.type())
                            : captured(value));
        }
        Map<Integer, StackValue> slots = BodyDecompiler.slots(
                arguments, Stream.concat(Stream.of(name), types.stream()).toList());
        MethodInstructions constructor =
                new MethodInstructions(type.method("<init>", types).orElseThrow());
        Map<String, StackValue> fields = new HashMap<>();
        constructor.instructions().forEach((at, opcode) -> {
            BytecodeInstruction load = constructor.at(constructor.previous(at));
            if (opcode.code() == Opcodes.PUTFIELD && load.code() == Opcodes.ILOAD) {
                String field = opcode.member().orElseThrow().name();
                if (field.contains("$") && slots.containsKey(load.operand())) {
                    fields.put(field, slots.get(load.operand()));
                }
            }
        });
        if (isFunction && type.supertypes().get(0).contains("Reference") && !given.isEmpty()) {
            fields.put("receiver", arguments.get(1));
        }
        Function<Ref, Optional<StackValue>> captured =
                field -> field.owner().equals(name) ? Optional.ofNullable(fields.get(field.name())) : Optional.empty();
        return isFunction
                ? function(type, fields, captured)
                : StackValue.computed(
                        body.mark()
                                + new ClassDecompiler(body.unit(), type, body.position())
                                        .anonymous(constructor, slots, captured),
                        name);
    }

    private StackValue captured(StackValue value) {
        return body.keep(
                value.kind() == StackValue.Kind.ARRAY ? StackValue.computed(value.source(), value.type()) : value);
    }

    private StackValue function(
            ClassFile type, Map<String, StackValue> fields, Function<Ref, Optional<StackValue>> captured) {
        Declared method = Stream.of("invokeSuspend", "invoke", "get")
                .flatMap(name -> type.methods().stream().filter(each -> isFunction(each, name)))
                .findFirst()
                .orElseThrow();
        MethodInstructions code = new MethodInstructions(method);
        boolean suspends = method.name().equals("invokeSuspend");
        List<StackValue> parameters = suspends
                ? suspendingParameters(type, fields)
                : ClassDecompiler.parameters(body.unit(), code, method, 0);
        List<StackValue> values = Stream.concat(
                        Stream.of(StackValue.UNKNOWN), suspends ? Stream.of(StackValue.UNKNOWN) : parameters.stream())
                .toList();
        List<String> types = Stream.concat(Stream.of(type.name()), method.ref().parameters().stream())
                .toList();
        BodyDecompiler.Context context = new BodyDecompiler.Context(
                BodyDecompiler.slots(values, types), captured, method.ref().result(), body.position());
        return lambda(
                parameters,
                new BodyDecompiler(body.unit(), type, code, context).source(),
                type.supertypes().get(type.supertypes().size() - 1));
    }

    /** With a value class among its parameters, the name has a hash. */
    private static boolean isFunction(Declared method, String name) {
        return (method.name().equals(name) || method.name().startsWith(name + "-")) && !method.is(Opcodes.ACC_BRIDGE);
    }

    /** A suspending lambda gets the arguments that it uses in fields, which {@code create} or {@code invoke} sets. */
    private List<StackValue> suspendingParameters(ClassFile type, Map<String, StackValue> fields) {
        Declared invoke = type.methods().stream()
                .filter(each -> isFunction(each, "invoke"))
                .findFirst()
                .orElseThrow();
        List<StackValue> parameters =
                new ArrayList<>(ClassDecompiler.parameters(body.unit(), new MethodInstructions(invoke), invoke, 0));
        parameters.replaceAll(each -> each.type().equals(KotlinLibrary.SCOPE) ? each.as(StackValue.Kind.SCOPE) : each);
        Declared setter = type.methods().stream()
                .filter(each -> each.name().equals("create"))
                .findFirst()
                .orElse(invoke);
        MethodInstructions code = new MethodInstructions(setter);
        Map<Integer, StackValue> slots =
                BodyDecompiler.slots(parameters, setter.ref().parameters());
        int slot = 0;
        for (int at : code.instructions().keySet()) {
            if (code.at(at).code() == Opcodes.ILOAD) {
                slot = code.at(at).operand() - 1;
            } else if (code.at(at).code() == Opcodes.PUTFIELD && slots.containsKey(slot)) {
                fields.put(code.member(at).orElseThrow().name(), slots.get(slot));
            }
        }
        return parameters;
    }

    private StackValue reference(Ref target, Ref shape, List<StackValue> captured, String type) {
        String owner = captured.isEmpty()
                ? body.unit().classes().type(target.owner())
                : new CallDecompiler(body).withOwner(captured.get(0), target).source();
        boolean isBound = captured.size() + shape.parameters().size()
                > target.parameters().size();
        if (captured.size() > (isBound ? 1 : 0)) {
            List<StackValue> parameters = shape.parameters().stream()
                    .map(each ->
                            StackValue.stable(TextMarks.variable(body.unit().newName("it")), each))
                    .toList();
            List<String> all = Stream.concat(captured.stream(), parameters.stream())
                    .map(StackValue::source)
                    .toList();
            String call =
                    body.callMark() + (isBound ? owner : body.unit().classes().type(target.owner())) + "."
                            + body.unit().classes().member(target.name()) + "("
                            + String.join(", ", all.subList(isBound ? 1 : 0, all.size())) + ");\n";
            return lambda(parameters, (shape.result().equals("void") ? "" : "return ") + call, type);
        }
        String name =
                target.name().equals("<init>") ? "new" : body.unit().classes().member(target.name());
        return new StackValue(body.callMark() + owner + "::" + name, type, StackValue.Kind.LAMBDA, List.of());
    }

    /** Whether a method only adapts a Kotlin function to a Java interface. */
    private boolean onlyInvokes(Declared method) {
        MethodInstructions code = new MethodInstructions(method);
        return code.local(0, 0).filter(first -> first.name().startsWith("$tmp")).isPresent();
    }

    private StackValue lambda(List<StackValue> parameters, String statements, String type) {
        // The type of a generic parameter is left to the analysis, which also infers its arguments.
        boolean infers = parameters.stream()
                .anyMatch(each ->
                        KotlinLibrary.isGeneric(each.type()) && !each.type().startsWith("kotlin."));
        String head = parameters.stream()
                .map(each -> (infers ? "" : body.unit().classes().type(each.type()) + " ") + each.text())
                .collect(Collectors.joining(", ", "(", ")"));
        return new StackValue(
                body.mark() + head + " -> {\n" + statements + body.mark() + "}",
                type,
                StackValue.Kind.LAMBDA,
                List.of());
    }

    /** Returns the index of the first class of which a value is an instance. After a failed guard, it starts later. */
    private StackValue typeSwitch(Object[] labels, StackValue subject, StackValue start) {
        StringBuilder text = new StringBuilder("(");
        for (int i = 0; i < labels.length; i++) {
            text.append(start.text().equals("0") ? "" : start.text() + " <= " + i + " && ")
                    .append(subject.source() + " instanceof "
                            + body.unit().classes().type(((Type) labels[i]).getClassName()) + " ? " + i + " : ");
        }
        return StackValue.computed(
                text.append(StackValue.UNKNOWN.text()).append(')').toString(), "int");
    }

    private StackValue concatenation(InvokeDynamicInsnNode call, Ref site, List<StackValue> values) {
        List<String> parts = new ArrayList<>();
        int value = 0;
        int constant = 1;
        for (String part : ((String) call.bsmArgs[0]).split("(?<=[\u0001\u0002])|(?=[\u0001\u0002])", -1)) {
            if (part.equals("\u0001")) {
                if (parts.isEmpty() && !values.get(0).type().equals(StackValue.STRING)) {
                    parts.add("\"\"");
                }
                parts.add(values.get(value).to(site.parameters().get(value++)));
            } else if (!part.isEmpty()) {
                parts.add(body.mark()
                        + TextMarks.literal(part.equals("\u0002") ? String.valueOf(call.bsmArgs[constant++]) : part));
            }
        }
        return StackValue.computed("(" + String.join(" + ", parts) + ")", StackValue.STRING);
    }
}
