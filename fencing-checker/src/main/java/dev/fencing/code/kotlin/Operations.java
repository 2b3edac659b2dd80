package dev.fencing.code.kotlin;

import dev.fencing.code.classpath.Instruction;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.LdcInsnNode;

/** The instructions that only work on the operand stack: constants, arithmetic, comparisons and copies. */
final class Operations {

    private static final List<String> TYPES = List.of("int", "long", "double", "double");
    private static final List<String> RELATIONS = List.of("==", "!=", "<", ">=", ">", "<=");
    private static final List<String> CONVERSIONS = List.of(
            "long", "double", "double", "int", "double", "double", "int", "long", "double", "int", "long", "double",
            "int", "char", "int");

    private Operations() {}

    /** Returns the number or null that an instruction pushes. */
    static Optional<Value> constant(Instruction opcode) {
        int code = opcode.code();
        if (opcode.node() instanceof LdcInsnNode load && load.cst instanceof Number number) {
            return Optional.of(Value.number(number));
        } else if (code < Opcodes.ICONST_M1 || code > Opcodes.SIPUSH) {
            return code == Opcodes.ACONST_NULL ? Optional.of(Value.NULL) : Optional.empty();
        } else if (code <= Opcodes.ICONST_5 || code >= Opcodes.BIPUSH) {
            return Optional.of(Value.number(code <= Opcodes.ICONST_5 ? code - Opcodes.ICONST_0 : opcode.operand()));
        }
        return Optional.of(
                code <= Opcodes.LCONST_1
                        ? Value.number((long) code - Opcodes.LCONST_0)
                        : Value.number(
                                (double) code - (code <= Opcodes.FCONST_2 ? Opcodes.FCONST_0 : Opcodes.DCONST_0)));
    }

    /** Runs an instruction with an opcode from {@code iadd} to {@code dcmpg}, other than {@code iinc}. */
    static Value arithmetic(int code, Body body) {
        Value right = body.pop();
        if (code >= Opcodes.I2L && code <= Opcodes.I2S) {
            return Value.computed(right.to("int"), CONVERSIONS.get(code - Opcodes.I2L))
                    .as(right.isStable() ? Value.Kind.STABLE : Value.Kind.COMPUTED);
        } else if (code >= Opcodes.INEG && code <= Opcodes.DNEG) {
            return Value.computed("(-" + right.text() + ")", right.type());
        }
        Value left = body.pop();
        if (code >= Opcodes.LCMP) {
            return new Value(
                    "Long.compare(" + left.text() + ", " + right.text() + ")",
                    "int",
                    Value.Kind.COMPARISON,
                    List.of(left, right));
        }
        String operator = code < Opcodes.INEG
                ? List.of("+", "-", "*", "/", "%").get((code - Opcodes.IADD) / 4)
                : List.of("<<", ">>", ">>>", "&", "|", "^").get((code - Opcodes.ISHL) / 2);
        String type = code >= Opcodes.IAND && left.type().equals("boolean")
                ? "boolean"
                : TYPES.get(code % (code < Opcodes.INEG ? 4 : 2));
        return Value.computed("(" + left.to(type) + " " + operator + " " + right.to(type) + ")", type);
    }

    /** Returns the jump of a conditional instruction. */
    static Statements.Jump test(Instruction opcode, Body body, String position) {
        int code = opcode.code();
        int target = opcode.targets().get(0);
        int relation = code >= Opcodes.IFNULL ? code - Opcodes.IFNULL : (code - Opcodes.IFEQ) % 6;
        Value right = code >= Opcodes.IFNULL ? Value.NULL : code < Opcodes.IF_ICMPEQ ? Value.number(0) : body.pop();
        Value left = body.pop();
        if (code < Opcodes.IF_ICMPEQ && left.kind() == Value.Kind.COMPARISON) {
            right = left.parts().get(1);
            left = left.parts().get(0);
        } else if (code < Opcodes.IFLT && left.type().equals("boolean")) {
            List<String> tests = List.of(position + "!" + left.text(), position + left.text());
            return new Statements.Jump(tests.get(relation), tests.get(relation ^ 1), target);
        }
        String start = position + left.to("int") + " ";
        String end = " " + right.to("int");
        return new Statements.Jump(
                start + RELATIONS.get(relation) + end, start + RELATIONS.get(relation ^ 1) + end, target);
    }

    /** Returns how many values at the top of a stack, below {@code skipped} others, fill some slots. */
    static int values(List<Value> stack, int skipped, int slots) {
        int count = 0;
        for (int left = slots; left > 0; count++) {
            left -= stack.get(stack.size() - 1 - skipped - count).isWide() ? 2 : 1;
        }
        return count;
    }
}
