package dev.fencing.java.program.kotlin;

import dev.fencing.java.libraries.KotlinHint;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.classpath.BytecodeInstruction;
import dev.fencing.java.program.classpath.ClassFile;
import dev.fencing.java.program.classpath.ClassFile.Ref;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/** Decompiles the instructions of one method, by running them on a stack of Java expressions. */
final class BodyDecompiler {

    /**
     * What a body runs with.
     *
     * @param slots the values of the receiver and the parameters
     * @param captured the values of the fields in which an anonymous class keeps what it has captured
     * @param result the type that it returns
     * @param position the position for code without a line in the file
     * @param construction takes what a constructor or static initializer says about its class
     */
    record Context(
            Map<Integer, StackValue> slots,
            Function<Ref, Optional<StackValue>> captured,
            String result,
            int position,
            InitializerFacts construction) {

        Context(
                Map<Integer, StackValue> slots,
                Function<Ref, Optional<StackValue>> captured,
                String result,
                int position) {
            this(slots, captured, result, position, new InitializerFacts(false));
        }
    }

    /** The stack with which an instruction passes control on. */
    private record Edge(int from, List<StackValue> stack) {}

    private final DecompilationUnit unit;
    private final ClassFile file;
    private final MethodInstructions code;
    private final Context context;
    private final SlotVariables webs;
    private final BlockBuilder statements;
    private final List<StackValue> stack = new ArrayList<>();
    private final Map<Integer, StackValue> variables = new HashMap<>();
    private final Map<Integer, List<Edge>> edges = new HashMap<>();
    private final Set<Integer> loopHeads = new HashSet<>();
    private final Map<Integer, Integer> jumpsTo = new HashMap<>();
    private int at;
    private int call;
    private int position;
    private boolean isInlined;
    private boolean isStraight = true;

    BodyDecompiler(DecompilationUnit unit, ClassFile file, MethodInstructions code, Context context) {
        this.unit = unit;
        this.file = file;
        this.code = code;
        this.context = context;
        this.webs = new SlotVariables(code);
        this.statements = new BlockBuilder(unit, code);
        this.position = context.position();
        code.instructions()
                .forEach((from, opcode) -> opcode.targets().forEach(target -> {
                    jumpsTo.merge(target, 1, Integer::sum);
                    if (target <= from) {
                        loopHeads.add(target);
                    }
                }));
    }

    /** Assigns values to slots, from the first on. */
    static Map<Integer, StackValue> slots(List<StackValue> values, List<String> types) {
        Map<Integer, StackValue> slots = new HashMap<>();
        for (int i = 0, slot = 0;
                i < values.size();
                slot += StackValue.stable("", types.get(i)).isWide() ? 2 : 1, i++) {
            StackValue value = values.get(i);
            slots.put(
                    slot,
                    KotlinClasses.isPrimitive(types.get(i)) && !value.type().equals("boolean")
                            ? new StackValue(
                                    value.to("int"),
                                    value.isTruthValue() ? "int" : types.get(i),
                                    value.kind(),
                                    List.of())
                            : value);
        }
        return slots;
    }

    /** Returns the statements as Java source. */
    String source() {
        return unit.nested(code.instructions().size(), () -> {
            run();
            return statements.source();
        });
    }

    /** Runs this code as part of a caller, and returns the value that it leaves, if it leaves one. */
    Optional<StackValue> inlineInto(BodyDecompiler caller) {
        return unit.nested(code.instructions().size(), () -> {
            isInlined = true;
            run();
            int end = code.next(code.instructions().lastKey());
            enter(end);
            Optional<StackValue> result = stack.isEmpty() ? Optional.empty() : Optional.of(pop());
            if (statements.isEmpty()) {
                return result;
            }
            Optional<StackValue> kept = result.map(value -> caller.newVariable("value", value.type()));
            kept.ifPresent(variable -> statements.addLast(
                    variable.text() + " = " + result.orElseThrow().to(variable.type()) + ";"));
            caller.emit("{\n" + statements.source() + "}");
            return kept;
        });
    }

    DecompilationUnit unit() {
        return unit;
    }

    ClassFile file() {
        return file;
    }

    Context context() {
        return context;
    }

    boolean isGetter() {
        return code.method().name().startsWith("get");
    }

    int position() {
        return position;
    }

    String mark() {
        return TextMarks.position(position);
    }

    /** Returns the marks for the text of the current call. */
    String callMark() {
        return mark() + TextMarks.call(call);
    }

    void dropCall(CallLedger.Dropped rule) {
        unit.ledger().drop(call, rule);
    }

    StackValue pop() {
        return stack.remove(stack.size() - 1);
    }

    List<StackValue> pop(int count) {
        List<StackValue> top = stack.subList(stack.size() - count, stack.size());
        List<StackValue> values = new ArrayList<>(top);
        top.clear();
        return values;
    }

    /** Pushes a value, or makes a statement of one without a type. */
    void push(StackValue value) {
        if (value.type().equals("void")) {
            discard(value);
        } else {
            stack.add(value);
        }
    }

    /** Adds a statement, after the expressions that were begun before it. */
    void emit(String statement) {
        stack.replaceAll(this::stable);
        statements.add(at, mark(), statement);
    }

    void discard(StackValue value) {
        if (value.isVariable() && stack.isEmpty() && value.text().endsWith(KotlinHint.NOT_NULL.comment())) {
            keep(value.as(StackValue.Kind.COMPUTED));
        } else if (value.isStable()) {
            value.parts().forEach(this::discard);
        } else if (value.kind() != StackValue.Kind.LAMBDA
                && TextMarks.POSITION.matcher(value.text()).lookingAt()
                && KotlinHint.strip(value.text()).endsWith(")")) {
            emit(value.text() + ";");
        } else if (value.text().contains("(") || value.text().contains(KotlinHint.OR_THROW.comment())) {
            keep(value);
        }
    }

    /** Writes a call that only checks a value, which has just been taken from the stack. */
    void check(StackValue value, KotlinHint hint) {
        int load =
                code.at(code.previous(at)).code() == Opcodes.LDC ? code.previous(code.previous(at)) : code.previous(at);
        boolean isUsedNext = code.at(load).code() == Opcodes.ILOAD
                && code.loads(code.next(at), code.at(load).operand())
                && !jumpsTo.containsKey(code.next(at));
        if (isUsedNext && hint == KotlinHint.NOT_NULL) {
            at = code.next(at);
            push(value.with(hint));
        } else if (isUsedNext && value.isVariable() && !stack.stream().allMatch(StackValue::isStable)) {
            // A statement would cut the expression around it in two.
            at = code.next(at);
            push(value.with(hint).as(StackValue.Kind.COMPUTED));
        } else if (hint == KotlinHint.OR_THROW) {
            discard(value);
            // The result itself is not read, so that an update count in it does not seem to be used.
            emit("new Object()" + hint.comment() + ";");

        } else {
            discard(value.with(hint));
        }
    }

    /** Returns a value that has just been taken from the stack as one that can be used several times. */
    StackValue keep(StackValue value) {
        if (!value.isStable()) {
            stack.replaceAll(this::stable);
        }
        return stable(value);
    }

    /** Replaces the copies of an object on the stack, after its constructor has been called. */
    void initialize(StackValue created, StackValue object) {
        if (stack.isEmpty() || !stack.get(stack.size() - 1).equals(created)) {
            discard(object);
            return;
        }
        pop();
        boolean isShared = stack.contains(created) || variables.containsValue(created);
        StackValue result = isShared ? keep(object) : object;
        stack.replaceAll(each -> each.equals(created) ? result : each);
        stack.add(result);
    }

    private StackValue stable(StackValue value) {
        if (value.isStable()) {
            return value;
        }
        StackValue variable = newVariable("value", value.type());
        statements.assign(at, mark(), variable.text(), value.to(value.type()));
        return variable.as(
                value.kind() == StackValue.Kind.COMPUTED || value.kind() == StackValue.Kind.COMPARISON
                        ? StackValue.Kind.STABLE
                        : value.kind());
    }

    private StackValue newVariable(String name, String type) {
        return StackValue.stable(statements.declare(name, unit.classes().type(type)), type);
    }

    private void run() {
        Map<Integer, String> handlers = code.handlers().stream()
                .collect(Collectors.toMap(MethodInstructions.Handler::at, MethodInstructions.Handler::type));
        at = code.instructions().firstKey();
        context.slots().forEach(this::bind);
        edges.put(at, List.of(new Edge(at, List.of())));
        for (Integer next = at; next != null; next = code.instructions().higherKey(at)) {
            at = next;
            if (unit.contains(file) && !isInlined) {
                position = code.line(at)
                        .flatMap(line -> unit.source().line(file, line))
                        .orElse(position);
            }
            enter(at);
            if (handlers.containsKey(at)) {
                stack.add(StackValue.stable(statements.caughtAt(at), handlers.get(at)));
            }
            execute(code.at(at));
            if (code.at(at).fallsThrough()
                    || (isInlined
                            && code.at(at).targets().isEmpty()
                            && code.at(at).code() != Opcodes.ATHROW)) {
                pass(code.next(at));
            }
        }
    }

    private void bind(int slot, StackValue value) {
        int variable = webs.stored(SlotVariables.onEntry(slot));
        if (webs.isReassigned(variable)) {
            StackValue copy = newVariable("parameter", value.type());
            statements.assignFirst(copy.text(), value.to(value.type()));
            variables.put(variable, copy.as(StackValue.Kind.COMPUTED));
        } else {
            variables.put(variable, value);
        }
    }

    private void pass(int target) {
        if (loopHeads.contains(target) || target != code.next(at)) {
            stack.replaceAll(
                    each -> code.at(at).code() == Opcodes.GOTO && !loopHeads.contains(target) ? each : stable(each));
        }
        edges.computeIfAbsent(target, key -> new ArrayList<>()).add(new Edge(at, List.copyOf(stack)));
    }

    /** Joins the stacks of the instructions that lead to an offset. Values that differ get a variable. */
    private void enter(int offset) {
        List<Edge> incoming = Objects.requireNonNullElse(edges.remove(offset), List.of());
        stack.clear();
        for (int i = 0; !incoming.isEmpty() && i < incoming.get(0).stack().size(); i++) {
            int depth = i;
            List<StackValue> values =
                    incoming.stream().map(edge -> edge.stack().get(depth)).toList();
            if (values.size() == 1
                    || (values.get(0).isStable() && values.stream().distinct().count() == 1)) {
                stack.add(values.get(0));
                continue;
            }
            String type = values.stream().allMatch(StackValue::isTruthValue)
                    ? "boolean"
                    : values.stream()
                            .map(StackValue::type)
                            .filter(each -> !each.equals(StackValue.OBJECT) && !each.equals("boolean"))
                            .findFirst()
                            .orElse(StackValue.OBJECT);
            StackValue joined = newVariable(
                    "value",
                    values.stream().anyMatch(StackValue.stable("", type)::differsFrom) ? StackValue.OBJECT : type);
            incoming.forEach(edge -> statements.assign(
                    edge.from(), mark(), joined.text(), edge.stack().get(depth).to(type)));
            stack.add(joined);
        }
    }

    private void execute(BytecodeInstruction opcode) {
        int op = opcode.code();
        Optional<StackValue> constant = StackOperations.constant(opcode);
        if (constant.isPresent()) {
            push(constant.get());
        } else if (!opcode.targets().isEmpty()) {
            branch(opcode);
        } else if (opcode.node() instanceof LdcInsnNode load) {
            push(FieldDecompiler.constant(this, load.cst));
        } else if (op == Opcodes.ILOAD) {
            push(variables.getOrDefault(webs.loaded(at), StackValue.UNKNOWN));
        } else if (op == Opcodes.ISTORE) {
            store(pop());
        } else if (op == Opcodes.IINC) {
            int step = ((IincInsnNode) opcode.node()).incr;
            emit(variables.getOrDefault(webs.loaded(at), StackValue.UNKNOWN).text()
                    + (step == 1 ? "++;" : " += " + step + ";"));
        } else if (op >= Opcodes.POP && op <= Opcodes.SWAP) {
            rearrange(op);
        } else if (op >= Opcodes.IADD && op <= Opcodes.DCMPG) {
            push(StackOperations.arithmetic(op, this));
        } else if (op >= Opcodes.IRETURN && op <= Opcodes.RETURN) {
            leave(op);
        } else if (op >= Opcodes.GETSTATIC && op <= Opcodes.PUTFIELD) {
            new FieldDecompiler(this).access(op, opcode.member().orElseThrow(), isStraight);
        } else if (op >= Opcodes.INVOKEVIRTUAL && op <= Opcodes.INVOKEINTERFACE) {
            Ref method = opcode.member().orElseThrow();
            call = unit.ledger().expect(method.owner() + "." + method.name());
            new CallDecompiler(this).invoke(op, unit.classes().inPart(method));
        } else if (opcode.node() instanceof InvokeDynamicInsnNode dynamic) {
            call = unit.ledger().expect(dynamic.name);
            push(new ClosureDecompiler(this).dynamic(dynamic));
        } else if (op == Opcodes.NEW) {
            push(new StackValue("new" + at, opcode.type(), StackValue.Kind.UNINITIALIZED, List.of()));
        } else if (op == Opcodes.ATHROW) {
            emit("throw " + pop().source() + ";");
        } else if (code.checksForNull(at)) {
            push(pop().with(KotlinHint.NOT_NULL));
        } else if (op != Opcodes.NOP) {
            new FieldDecompiler(this).arrayOrType(opcode, fillsArray(code.next(at)));
        }
    }

    /** Whether the code from an offset on stores the first element in the array on the stack, or never names it. */
    private boolean fillsArray(int from) {
        return code.at(from).code() != Opcodes.ISTORE
                || code.local(code.at(from).operand(), code.next(from)).isEmpty();
    }

    private void store(StackValue value) {
        int variable = webs.stored(at);
        Optional<MethodInstructions.Local> local = code.local(webs.slot(at), code.next(at));
        boolean isReassigned = webs.isReassigned(variable);
        if (!isReassigned
                && KotlinLibrary.isPair(value.type())
                && !value.parts().isEmpty()) {
            // The halves stay apart, so that a map can still take them as a key and a value.
            List<StackValue> halves = value.parts().stream().map(this::keep).toList();
            variables.put(
                    variable,
                    new StackValue(
                            "new kotlin.Pair(" + halves.get(0).source() + ", "
                                    + halves.get(1).source() + ")",
                            value.type(),
                            StackValue.Kind.STABLE,
                            halves));
            return;
        }
        boolean isFilled = value.kind() == StackValue.Kind.ARRAY
                && (local.isPresent() || !value.parts().isEmpty());
        if (!isReassigned && value.isStable() && !isFilled) {
            variables.put(variable, value);
            return;
        }
        stack.replaceAll(this::stable);
        StackValue target = variables.computeIfAbsent(variable, key -> {
            String type = local.map(MethodInstructions.Local::type)
                    .filter(each ->
                            !each.equals(StackValue.OBJECT) && (isReassigned || KotlinClasses.isPrimitive(each)))
                    .orElse(value.type());
            String name = local.map(each ->
                            each.name().replaceAll("^\\$this\\$.*", "receiver").replace("$iv", ""))
                    .orElse("value");
            boolean isPlain =
                    value.kind() == StackValue.Kind.COMPUTED || value.kind() == StackValue.Kind.COMPARISON || isFilled;
            return newVariable(name, type)
                    .as(isReassigned ? StackValue.Kind.COMPUTED : isPlain ? StackValue.Kind.STABLE : value.kind());
        });
        if (isReassigned
                && target.differsFrom(value)
                && local.filter(each -> each.type().equals(target.type())).isEmpty()
                && !unit.classes().isSubtype(value.type(), target.type())) {
            statements.widen(target.text());
            variables.put(variable, target.typed(StackValue.OBJECT));
        }
        statements.assign(at, mark(), target.text(), value.to(target.type()));
    }

    private void rearrange(int op) {
        if (op <= Opcodes.POP2) {
            pop(StackOperations.values(stack, 0, op == Opcodes.POP ? 1 : 2)).forEach(this::discard);
            return;
        }
        if (op != Opcodes.DUP || !stack.get(stack.size() - 1).isStable()) {
            stack.replaceAll(this::stable);
        }
        if (op == Opcodes.SWAP) {
            Collections.swap(stack, stack.size() - 1, stack.size() - 2);
        } else {
            int copied = StackOperations.values(stack, 0, 1 + (op - Opcodes.DUP) / 3);
            int from = stack.size() - copied;
            stack.addAll(
                    from - StackOperations.values(stack, copied, (op - Opcodes.DUP) % 3),
                    List.copyOf(stack.subList(from, stack.size())));
        }
    }

    private void leave(int op) {
        if (isInlined) {
            return;
        }
        Optional<StackValue> value = op == Opcodes.RETURN
                ? Optional.empty()
                : Optional.of(pop()).filter(each -> !each.type().equals("kotlin.Unit") || !each.isStable());
        pop(stack.size()).forEach(this::discard);
        if (value.isPresent() || at != code.instructions().lastKey()) {
            emit("return" + value.map(each -> " " + each.to(context.result())).orElse("") + ";");
        }
    }

    private void branch(BytecodeInstruction opcode) {
        List<Integer> targets = opcode.targets();
        List<BlockBuilder.Jump> jumps = new ArrayList<>();
        pop(code.droppedOperands(at)).forEach(this::discard);
        if (opcode.code() == Opcodes.TABLESWITCH || opcode.code() == Opcodes.LOOKUPSWITCH) {
            String selector = mark() + keep(pop()).text();

            for (int i = 1; i < targets.size(); i++) {
                int key = opcode.node() instanceof TableSwitchInsnNode table
                        ? table.min + i - 1
                        : ((LookupSwitchInsnNode) opcode.node()).keys.get(i - 1);
                jumps.add(new BlockBuilder.Jump(selector + " == " + key, selector + " != " + key, targets.get(i)));
            }
        }
        jumps.add(
                opcode.fallsThrough()
                        ? StackOperations.test(opcode, this, mark())
                        : new BlockBuilder.Jump("", "", targets.get(0)));
        if (opcode.fallsThrough() && pushesTruthValue(jumps.get(0))) {
            return;
        }
        isStraight = false;
        if (opcode.code() != Opcodes.GOTO) {
            stack.replaceAll(this::stable);
        }
        for (BlockBuilder.Jump jump : jumps) {
            boolean isNext = jumps.size() == 1
                    && jump.condition().isEmpty()
                    && Objects.equals(code.instructions().higherKey(at), jump.target());
            if (!isNext) {
                statements.jump(at, jump);
            }
            pass(jump.target());
        }
    }

    /** Turns a test that only chooses between 1 and 0 into an expression, and skips its instructions. */
    private boolean pushesTruthValue(BlockBuilder.Jump jump) {
        int first = code.next(at);
        int skip = code.next(first);
        int second = code.next(skip);
        if (jump.target() != second
                || Math.min(code.at(first).code(), code.at(second).code()) != Opcodes.ICONST_0
                || Math.max(code.at(first).code(), code.at(second).code()) != Opcodes.ICONST_1
                || code.at(skip).code() != Opcodes.GOTO
                || code.at(skip).targets().get(0) != code.next(second)
                || jumpsTo.getOrDefault(second, 0) != 1
                || jumpsTo.containsKey(first)
                || jumpsTo.containsKey(skip)) {
            return false;
        }
        push(StackValue.computed(
                "(" + (code.at(first).code() == Opcodes.ICONST_1 ? jump.negation() : jump.condition()) + ")",
                "boolean"));
        at = second;
        return true;
    }
}
