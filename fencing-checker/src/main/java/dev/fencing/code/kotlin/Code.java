package dev.fencing.code.kotlin;

import dev.fencing.code.classpath.ClassFile;
import dev.fencing.code.classpath.ClassFile.Declared;
import dev.fencing.code.classpath.ClassFile.Ref;
import dev.fencing.code.classpath.Opcode;
import dev.fencing.code.library.KotlinLibrary;
import java.nio.ByteBuffer;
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

/**
 * The instructions of a method that run if no call suspends. That undoes the state machine of a {@code suspend}
 * function, because resuming only continues where a call would have returned.
 */
final class Code {

    static final int ILOAD = 21;
    static final int ISTORE = 54;
    static final int POP2 = 88;
    static final int IF_ACMPNE = 166;

    private static final Opcode NOP = new Opcode(0, 0, List.of());

    /** An exception handler, with the whole range that it covers. */
    record Handler(int start, int end, int at, String type) {}

    /** An entry in the table of local variables. */
    record Local(int start, int end, String name, String type, int slot) {}

    private final ClassFile file;
    private final ByteBuffer bytes;
    private final NavigableMap<Integer, Opcode> all = new TreeMap<>();
    private final NavigableMap<Integer, Opcode> live = new TreeMap<>();
    private final NavigableMap<Integer, Integer> lines = new TreeMap<>();
    private final List<Handler> ranges = new ArrayList<>();
    private final List<Local> locals = new ArrayList<>();
    private final Map<Integer, Integer> droppedOperands = new HashMap<>();

    Code(ClassFile file, Declared method) {
        this.file = file;
        ByteBuffer table = method.attribute("Code").orElseThrow();
        bytes = table.slice(8, table.getInt(4));
        for (ByteBuffer rest = bytes.duplicate(); rest.hasRemaining(); ) {
            all.put(rest.position(), normalized(Opcode.read(rest)));
        }
        for (int count = table.position(8 + bytes.limit()).getChar(); count > 0; count--) {
            Handler range = new Handler(table.getChar(), table.getChar(), table.getChar(), caught(table.getChar()));
            if (range.start() < range.at()) {
                ranges.add(range);
            }
        }
        readDebugTables(file.attributes(table));
        dropNullChecks();
        restrictTo(skipStateMachine(method), bytes.limit());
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

    NavigableMap<Integer, Opcode> instructions() {
        return live;
    }

    Opcode at(int offset) {
        return all.getOrDefault(offset, NOP);
    }

    int next(int offset) {
        return Objects.requireNonNullElse(all.higherKey(offset), bytes.limit());
    }

    int previous(int offset) {
        return Objects.requireNonNullElse(all.lowerKey(offset), -1);
    }

    ByteBuffer bytes() {
        return bytes;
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

    List<Handler> handlers() {
        Map<Integer, Handler> merged = new TreeMap<>();
        for (Handler range : ranges) {
            NavigableMap<Integer, Opcode> covered = live.subMap(range.start(), true, range.end(), false);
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
        int code = at(offset).code();
        return code >= Opcode.GETSTATIC && code <= Opcode.INVOKEINTERFACE
                ? Optional.of(file.ref(at(offset).operand()))
                : Optional.empty();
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
                if (at(copy).code() == Opcode.DUP
                        && !targets.contains(at)
                        && !targets.contains(previous(at))
                        && (next(copy) == at || at(next(copy)).code() <= Opcode.LDC_W)) {
                    all.subMap(copy, true, at, true).replaceAll((offset, opcode) -> NOP);
                }
            }
        }
    }

    /** Returns the offset at which the function's own code begins. */
    private int skipStateMachine(Declared method) {
        Optional<Integer> marker = all.keySet().stream()
                .filter(at -> uses(at, "getCOROUTINE_SUSPENDED"))
                .findFirst();
        if (marker.isEmpty()) {
            return 0;
        }
        Opcode store = at(next(marker.get()));
        Opcode load = new Opcode(ILOAD, store.code() == ISTORE ? store.operand() : -1, List.of());
        for (int at : List.copyOf(all.keySet())) {
            if (at(at).code() == IF_ACMPNE
                    && (at(previous(at)).equals(load) || uses(previous(at), "getCOROUTINE_SUSPENDED"))) {
                all.put(at, new Opcode(Opcode.GOTO, 0, at(at).targets()));
                droppedOperands.put(at, 2);
            }
        }
        for (int at : List.copyOf(all.keySet())) {
            if (at(at).code() == Opcode.TABLESWITCH && uses(previous(at), "label")) {
                int start = at(at).targets().get(1);
                all.put(at, new Opcode(Opcode.GOTO, 0, List.of(start)));
                droppedOperands.put(at, 1);
                // A lambda loads its arguments before the switch, where a function only creates its state.
                return method.name().equals("invokeSuspend") ? 0 : start;
            }
        }
        return 0;
    }

    private void readDebugTables(Map<String, ByteBuffer> attributes) {
        ByteBuffer table = attributes.getOrDefault("LineNumberTable", ByteBuffer.allocate(2));
        for (int count = table.getChar(); count > 0; count--) {
            lines.put((int) table.getChar(), (int) table.getChar());
        }
        table = attributes.getOrDefault("LocalVariableTable", ByteBuffer.allocate(2));
        for (int count = table.getChar(); count > 0; count--) {
            int start = table.getChar();
            locals.add(new Local(
                    start,
                    start + table.getChar(),
                    file.text(table.getChar()),
                    ClassFile.typeOf(file.text(table.getChar())),
                    table.getChar()));
        }
    }

    private String caught(int constant) {
        return constant == 0 ? "java.lang.Throwable" : file.type(constant);
    }

    /** Gives all loads one opcode, and all stores another. */
    private static Opcode normalized(Opcode opcode) {
        for (int first : List.of(ILOAD, ISTORE)) {
            int variant = opcode.code() - first;
            if (variant >= 0 && variant < 25) {
                return new Opcode(first, variant < 5 ? opcode.operand() : (variant - 5) % 4, List.of());
            }
        }
        return opcode;
    }
}
