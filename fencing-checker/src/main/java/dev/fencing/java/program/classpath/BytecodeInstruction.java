package dev.fencing.java.program.classpath;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * An instruction with its jumps resolved.
 *
 * @param operand a local variable or a small number
 * @param targets the offsets to which it may jump; a switch lists its default first
 */
public record BytecodeInstruction(int code, int operand, List<Integer> targets, AbstractInsnNode node) {

    public static final BytecodeInstruction NOP =
            new BytecodeInstruction(Opcodes.NOP, 0, List.of(), new InsnNode(Opcodes.NOP));

    /** Returns the instructions of a method by their offsets. */
    public static NavigableMap<Integer, BytecodeInstruction> of(MethodNode method) {
        NavigableMap<Integer, BytecodeInstruction> all = new TreeMap<>();
        for (AbstractInsnNode node : method.instructions) {
            if (node.getOpcode() >= 0) {
                int operand = node instanceof VarInsnNode variable
                        ? variable.var
                        : node instanceof IincInsnNode step
                                ? step.var
                                : node instanceof IntInsnNode number ? number.operand : 0;
                all.put(
                        offset(method, node),
                        new BytecodeInstruction(
                                node.getOpcode(),
                                operand,
                                labels(node).map(label -> offset(method, label)).toList(),
                                node));
            }
        }
        return all;
    }

    /** Returns the offset of the first instruction at or after a node. Offsets ascend from 0, and are even. */
    public static int offset(MethodNode method, AbstractInsnNode node) {
        AbstractInsnNode first = node;
        while (first.getPrevious() != null && first.getPrevious().getOpcode() < 0) {
            first = first.getPrevious();
        }
        return 2 * method.instructions.indexOf(first);
    }

    public static BytecodeInstruction jump(int target) {
        return new BytecodeInstruction(Opcodes.GOTO, 0, List.of(target), NOP.node);
    }

    public boolean fallsThrough() {
        return code != Opcodes.ATHROW && (code < Opcodes.GOTO || code > Opcodes.RETURN);
    }

    /** Returns the field or method that it uses. */
    public Optional<ClassFile.Ref> member() {
        return node instanceof MethodInsnNode call
                ? Optional.of(ClassFile.Ref.of(call.owner, call.name, call.desc))
                : node instanceof FieldInsnNode field
                        ? Optional.of(ClassFile.Ref.of(field.owner, field.name, field.desc))
                        : Optional.empty();
    }

    /** Returns the binary name of the class that it creates, tests or casts to. */
    public String type() {
        return ClassFile.binary(((TypeInsnNode) node).desc);
    }

    private static Stream<LabelNode> labels(AbstractInsnNode node) {
        if (node instanceof TableSwitchInsnNode table) {
            return Stream.concat(Stream.of(table.dflt), table.labels.stream());
        } else if (node instanceof LookupSwitchInsnNode lookup) {
            return Stream.concat(Stream.of(lookup.dflt), lookup.labels.stream());
        }
        return node instanceof JumpInsnNode jump ? Stream.of(jump.label) : Stream.empty();
    }
}
