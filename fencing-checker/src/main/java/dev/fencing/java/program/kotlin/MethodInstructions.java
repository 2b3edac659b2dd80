package dev.fencing.java.program.kotlin;

import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.classpath.BytecodeInstruction;
import dev.fencing.java.program.classpath.ClassFile;
import dev.fencing.java.program.classpath.ClassFile.Declared;
import dev.fencing.java.program.classpath.ClassFile.Ref;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The instructions of a method that run if no call suspends. That undoes the state machine of a {@code suspend}
 * function, because resuming only continues where a call would have returned.
 */
final class MethodInstructions {

    /** The name of a parameter whose type is a value class. */
    private static final Pattern VALUE_PARAMETER = Pattern.compile("^\\$v\\$c\\$.*\\$-(.+)\\$\\d++$");

    /** An exception handler, with the whole range that it covers. */
    record Handler(int start, int end, int at, String type) {}

    /** An entry in the table of local variables. */
    record Local(int start, int end, String name, String type, int slot) {}

    private final Declared method;
    private final int end;
    private final NavigableMap<Integer, BytecodeInstruction> all = new TreeMap<>();
    private final NavigableMap<Integer, BytecodeInstruction> live = new TreeMap<>();
    private final NavigableMap<Integer, Integer> lines = new TreeMap<>();
    private final List<Handler> ranges = new ArrayList<>();
    private final List<Local> locals = new ArrayList<>();
    private final Map<Integer, Integer> droppedOperands = new HashMap<>();
    private final Set<Integer> nullChecks = new HashSet<>();

    MethodInstructions(Declared method) {
        this.method = method;
        MethodNode node = method.method().orElseThrow();
        BytecodeInstruction.of(node).forEach((at, each) -> all.put(at, normalized(each)));
        end = 2 * (node.instructions.indexOf(at(all.lastKey()).node()) + 1);
        for (TryCatchBlockNode each : node.tryCatchBlocks) {
            Handler range = new Handler(
                    BytecodeInstruction.offset(node, each.start),
                    BytecodeInstruction.offset(node, each.end),
                    BytecodeInstruction.offset(node, each.handler),
                    each.type == null ? "java.lang.Throwable" : ClassFile.binary(each.type));
            if (range.start() < range.at()) {
                ranges.add(range);
            }
        }
        readDebugTables(node);
        dropNullChecks();
        restrictTo(skipStateMachine(), end);
    }

    /** Keeps the instructions that are reached from one offset before another. */
    void restrictTo(int from, int to) {
        live.clear();
        for (Deque<Integer> pending = new ArrayDeque<>(List.of(from)); !pending.isEmpty(); ) {
            int at = pending.pop();
            if (at < to && live.putIfAbsent(at, at(at)) == null) {
                pending.addAll(successors(at));
            }
        }
    }

    NavigableMap<Integer, BytecodeInstruction> instructions() {
        return live;
    }

    Declared method() {
        return method;
    }

    BytecodeInstruction at(int offset) {
        return all.getOrDefault(offset, BytecodeInstruction.NOP);
    }

    int next(int offset) {
        return Objects.requireNonNullElse(all.higherKey(offset), end);
    }

    int previous(int offset) {
        return Objects.requireNonNullElse(all.lowerKey(offset), -1);
    }

    List<Integer> successors(int offset) {
        List<Integer> next = new ArrayList<>(at(offset).targets());
        if (at(offset).fallsThrough()) {
            next.add(next(offset));
        }
        ranges.stream()
                .filter(each -> each.start() <= offset && offset < each.end())
                .forEach(each -> next.add(each.at()));
        return next;
    }

    /** Returns the number of operands of the state machine's test that the jump at an offset has replaced. */
    int droppedOperands(int offset) {
        return droppedOperands.getOrDefault(offset, 0);
    }

    /** Whether an instruction stands for a check that the value on the stack is not null. */
    boolean checksForNull(int offset) {
        return nullChecks.contains(offset);
    }

    List<Handler> handlers() {
        Map<Integer, Handler> merged = new TreeMap<>();
        for (Handler range : ranges) {
            NavigableMap<Integer, BytecodeInstruction> covered = live.subMap(range.start(), true, range.end(), false);
            if (!covered.isEmpty() && live.containsKey(range.at())) {
                merged.merge(
                        range.at(),
                        new Handler(covered.firstKey(), range.end(), range.at(), range.type()),
                        (one, other) -> new Handler(
                                Math.min(one.start(), other.start()),
                                Math.max(one.end(), other.end()),
                                one.at(),
                                one.type()));
            }
        }
        return List.copyOf(merged.values());
    }

    Optional<Integer> line(int offset) {
        return Optional.ofNullable(lines.floorEntry(offset)).map(Map.Entry::getValue);
    }

    Optional<Integer> firstLine() {
        return lines.values().stream().findFirst();
    }

    List<Local> locals() {
        return locals;
    }

    Optional<Local> local(int slot, int offset) {
        return locals.stream()
                .filter(each -> each.slot() == slot && each.start() <= offset && offset < each.end())
                .findFirst();
    }

    /** Returns the field or method that an instruction uses. */
    Optional<Ref> member(int offset) {
        return at(offset).member();
    }

    boolean loads(int offset, int slot) {
        return at(offset).code() == Opcodes.ILOAD && at(offset).operand() == slot;
    }

    private boolean uses(int offset, String name) {
        return member(offset).filter(ref -> ref.name().equals(name)).isPresent();
    }

    /** A check of a copy of a value would give that value a variable, and so cut an expression in two. */
    private void dropNullChecks() {
        Set<Integer> targets = new HashSet<>();
        all.values().forEach(opcode -> targets.addAll(opcode.targets()));
        for (int at : List.copyOf(all.keySet())) {
            Optional<Ref> check = member(at).filter(ref -> KotlinLibrary.checksForNull(ref.owner(), ref.name()));
            if (check.isPresent()) {
                int copy = check.get().parameters().size() == 1 ? previous(at) : previous(previous(at));
                if (at(copy).code() == Opcodes.DUP
                        && !targets.contains(at)
                        && !targets.contains(previous(at))
                        && (next(copy) == at || at(next(copy)).code() <= Opcodes.LDC)) {
                    all.subMap(copy, true, at, true).replaceAll((offset, opcode) -> BytecodeInstruction.NOP);
                    nullChecks.add(at);
                }
            }
        }
    }

    /** Returns the offset at which the function's own code begins. */
    private int skipStateMachine() {
        Optional<Integer> marker = all.keySet().stream()
                .filter(at -> uses(at, "getCOROUTINE_SUSPENDED"))
                .findFirst();
        if (marker.isEmpty()) {
            return 0;
        }
        BytecodeInstruction store = at(next(marker.get()));
        int slot = store.code() == Opcodes.ISTORE ? store.operand() : -1;
        for (int at : List.copyOf(all.keySet())) {
            if (at(at).code() == Opcodes.IF_ACMPNE
                    && (loads(previous(at), slot) || uses(previous(at), "getCOROUTINE_SUSPENDED"))) {
                all.put(at, BytecodeInstruction.jump(at(at).targets().get(0)));
                droppedOperands.put(at, 2);
            }
        }
        for (int at : List.copyOf(all.keySet())) {
            if (at(at).code() == Opcodes.TABLESWITCH && uses(previous(at), "label")) {
                int start = at(at).targets().get(1);
                all.put(at, BytecodeInstruction.jump(start));
                droppedOperands.put(at, 1);
                // A function that has not been suspended yet has no failure to resume with.
                if (uses(next(start), "throwOnFailure")) {
                    all.subMap(start, true, next(start), true).replaceAll((offset, opcode) -> BytecodeInstruction.NOP);
                }
                // A lambda loads its arguments before the switch, where a function only creates its state.
                return method.name().equals("invokeSuspend") ? 0 : start;
            }
        }
        return 0;
    }

    private void readDebugTables(MethodNode method) {
        for (AbstractInsnNode each : method.instructions) {
            if (each instanceof LineNumberNode line) {
                lines.put(BytecodeInstruction.offset(method, line), line.line);
            }
        }
        for (LocalVariableNode each : method.localVariables) {
            locals.add(new Local(
                    BytecodeInstruction.offset(method, each.start),
                    BytecodeInstruction.offset(method, each.end),
                    VALUE_PARAMETER.matcher(each.name).replaceFirst("$1"),
                    Type.getType(each.desc).getClassName(),
                    each.index));
        }
    }

    /** Gives all loads one opcode, and all stores another. */
    private static BytecodeInstruction normalized(BytecodeInstruction opcode) {
        return opcode.node() instanceof VarInsnNode
                ? new BytecodeInstruction(
                        opcode.code() < Opcodes.ISTORE ? Opcodes.ILOAD : Opcodes.ISTORE,
                        opcode.operand(),
                        List.of(),
                        opcode.node())
                : opcode;
    }
}
