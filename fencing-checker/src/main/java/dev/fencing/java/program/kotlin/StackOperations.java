package dev.fencing.java.program.kotlin;

import dev.fencing.java.program.classpath.BytecodeInstruction;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.LdcInsnNode;

/** The instructions that only work on the operand stack: constants, arithmetic, comparisons and copies. */
final class StackOperations {

    private static final List<String> TYPES = List.of("int", "long", "double", "double");
    private static final List<String> RELATIONS = List.of("==", "!=", "<", ">=", ">", "<=");
    private static final List<String> CONVERSIONS = List.of(
            "long", "double", "double", "int", "double", "double", "int", "long", "double", "int", "long", "double",
            "int", "char", "int");

    private StackOperations() {}

    /** Returns the number or null that an instruction pushes. */
    static Optional<StackValue> constant(BytecodeInstruction opcode) {
        int code = opcode.code();
        if (opcode.node() instanceof LdcInsnNode load && load.cst instanceof Number number) {
            return Optional.of(StackValue.number(number));
        } else if (code < Opcodes.ICONST_M1 || code > Opcodes.SIPUSH) {
            return code == Opcodes.ACONST_NULL ? Optional.of(StackValue.NULL) : Optional.empty();
        } else if (code <= Opcodes.ICONST_5 || code >= Opcodes.BIPUSH) {
            return Optional.of(
                    StackValue.number(code <= Opcodes.ICONST_5 ? code - Opcodes.ICONST_0 : opcode.operand()));
        }
        return Optional.of(
                code <= Opcodes.LCONST_1
                        ? StackValue.number((long) code - Opcodes.LCONST_0)
                        : StackValue.number(
                                (double) code - (code <= Opcodes.FCONST_2 ? Opcodes.FCONST_0 : Opcodes.DCONST_0)));
    }

    /** Runs an instruction with an opcode from {@code iadd} to {@code dcmpg}, other than {@code iinc}. */
    static StackValue arithmetic(int code, BodyDecompiler body) {
        StackValue right = body.pop();
        if (code >= Opcodes.I2L && code <= Opcodes.I2S) {
            return StackValue.computed(right.to("int"), CONVERSIONS.get(code - Opcodes.I2L))
                    .as(right.isStable() ? StackValue.Kind.STABLE : StackValue.Kind.COMPUTED);
        } else if (code >= Opcodes.INEG && code <= Opcodes.DNEG) {
            return StackValue.computed("(-" + right.text() + ")", right.type());
        }
        StackValue left = body.pop();
        if (code >= Opcodes.LCMP) {
            return new StackValue(
                    "Long.compare(" + left.text() + ", " + right.text() + ")",
                    "int",
                    StackValue.Kind.COMPARISON,
                    List.of(left, right));
        }
        String operator = code < Opcodes.INEG
                ? List.of("+", "-", "*", "/", "%").get((code - Opcodes.IADD) / 4)
                : List.of("<<", ">>", ">>>", "&", "|", "^").get((code - Opcodes.ISHL) / 2);
        String type = code >= Opcodes.IAND && left.type().equals("boolean")
                ? "boolean"
                : TYPES.get(code % (code < Opcodes.INEG ? 4 : 2));
        return StackValue.computed("(" + left.to(type) + " " + operator + " " + right.to(type) + ")", type);
    }

    /** Returns the jump of a conditional instruction. */
    static BlockBuilder.Jump test(BytecodeInstruction opcode, BodyDecompiler body, String position) {
        int code = opcode.code();
        int target = opcode.targets().get(0);
        int relation = code >= Opcodes.IFNULL ? code - Opcodes.IFNULL : (code - Opcodes.IFEQ) % 6;
        StackValue right =
                code >= Opcodes.IFNULL ? StackValue.NULL : code < Opcodes.IF_ICMPEQ ? StackValue.number(0) : body.pop();
        StackValue left = body.pop();
        if (code < Opcodes.IF_ICMPEQ && left.kind() == StackValue.Kind.COMPARISON) {
            right = left.parts().get(1);
            left = left.parts().get(0);
        } else if (code < Opcodes.IFLT && left.type().equals("boolean")) {
            List<String> tests = List.of(position + "!" + left.text(), position + left.text());
            return new BlockBuilder.Jump(tests.get(relation), tests.get(relation ^ 1), target);
        }
        String start = position + left.to("int") + " ";
        String end = " " + right.to("int");
        return new BlockBuilder.Jump(
                start + RELATIONS.get(relation) + end, start + RELATIONS.get(relation ^ 1) + end, target);
    }

    /** Returns how many values at the top of a stack, below {@code skipped} others, fill some slots. */
    static int values(List<StackValue> stack, int skipped, int slots) {
        int count = 0;
        for (int left = slots; left > 0; count++) {
            left -= stack.get(stack.size() - 1 - skipped - count).isWide() ? 2 : 1;
        }
        return count;
    }
}
