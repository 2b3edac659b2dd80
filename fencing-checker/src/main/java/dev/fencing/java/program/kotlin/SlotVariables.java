package dev.fencing.java.program.kotlin;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.objectweb.asm.Opcodes;

/**
 * Splits the slots of a method into variables. The stores that can reach one load belong to the same variable, which is
 * named by the offset of one of them. The value that a slot has on entry counts as a store at {@code -1 - slot}.
 */
final class SlotVariables {

    private final MethodInstructions code;
    private final Map<Integer, Integer> parents = new HashMap<>();
    private final Set<Integer> reassigned = new HashSet<>();
    private final Map<Integer, List<Integer>> predecessors = new HashMap<>();

    /** For a slot and an offset, a store of the variable that the slot holds there. */
    private final Map<List<Integer>, Integer> held = new HashMap<>();

    SlotVariables(MethodInstructions code) {
        this.code = code;
        for (int at : code.instructions().keySet()) {
            code.successors(at)
                    .forEach(next -> predecessors
                            .computeIfAbsent(next, key -> new ArrayList<>())
                            .add(at));
        }
        code.instructions().forEach((at, opcode) -> {
            if (opcode.code() == Opcodes.ILOAD || opcode.code() == Opcodes.IINC) {
                trace(slot(at), at);
            }
        });
        code.instructions().forEach((at, opcode) -> {
            if (opcode.code() == Opcodes.IINC) {
                reassigned.add(loaded(at));
            }
        });
    }

    static int onEntry(int slot) {
        return -1 - slot;
    }

    int slot(int offset) {
        return code.at(offset).operand();
    }

    int loaded(int offset) {
        return stored(held.getOrDefault(List.of(slot(offset), offset), onEntry(slot(offset))));
    }

    int stored(int store) {
        int root = store;
        while (parents.containsKey(root)) {
            root = parents.get(root);
        }
        return root;
    }

    boolean isReassigned(int variable) {
        return reassigned.contains(variable);
    }

    /** Searches backwards from a load. Each instruction is visited once for each slot. */
    private void trace(int slot, int load) {
        Set<Integer> visited = new HashSet<>();
        TreeSet<Integer> stores = new TreeSet<>();
        for (Deque<Integer> pending = new ArrayDeque<>(List.of(load)); !pending.isEmpty(); ) {
            int at = pending.pop();
            Integer known = held.get(List.of(slot, at));
            if (known != null) {
                stores.add(stored(known));
            } else if (visited.add(at)) {
                if (at == code.instructions().firstKey()) {
                    stores.add(stored(onEntry(slot)));
                }
                for (int before : predecessors.getOrDefault(at, List.of())) {
                    if (code.at(before).code() == Opcodes.ISTORE
                            && code.at(before).operand() == slot) {
                        stores.add(stored(before));
                    } else {
                        pending.push(before);
                    }
                }
            }
        }
        int variable = stores.isEmpty() ? stored(onEntry(slot)) : stores.first();
        for (int other : stores.tailSet(variable, false)) {
            parents.put(other, variable);
            reassigned.add(variable);
        }
        visited.forEach(at -> held.put(List.of(slot, at), variable));
    }
}
