package dev.fencing.code.kotlin;

import dev.fencing.code.classpath.Opcode;
import java.util.List;
import java.util.Optional;

/** The instructions that only work on the operand stack: constants, arithmetic, comparisons and copies. */
final class Operations {

    private static final List<String> TYPES = List.of("int", "long", "double", "double");
    private static final List<String> RELATIONS = List.of("==", "!=", "<", ">=", ">", "<=");
    private static final List<String> CONVERSIONS = List.of(
            "long", "double", "double", "int", "double", "double", "int", "long", "double", "int", "long", "double",
            "int", "char", "int");

    private Operations() {}

    /** Returns the constant that an instruction without a reference to the constant pool pushes. */
    static Optional<Value> constant(Opcode opcode) {
        int code = opcode.code();
        if (code < 2 || code > 17) {
            return code == Opcode.ACONST_NULL ? Optional.of(Value.NULL) : Optional.empty();
        } else if (code <= 8 || code >= 16) {
            return Optional.of(Value.number(
                    code <= 8 ? code - 3 : code == 16 ? (byte) opcode.operand() : (int) (short) opcode.operand()));
        }
        return Optional.of(code <= 10 ? Value.number(code - 9L) : Value.number(code - (code <= 13 ? 11.0 : 14.0)));
    }

    /** Runs an instruction with an opcode from {@code iadd} to {@code dcmpg}, other than {@code iinc}. */
    static Value arithmetic(int code, Body body) {
        Value right = body.pop();
        if (code >= 133 && code <= 147) {
            return Value.computed(right.to("int"), CONVERSIONS.get(code - 133))
                    .as(right.isStable() ? Value.Kind.STABLE : Value.Kind.COMPUTED);
        } else if (code >= 116 && code <= 119) {
            return Value.computed("(-" + right.text() + ")", right.type());
        }
        Value left = body.pop();
        if (code >= 148) {
            return new Value(
                    "Long.compare(" + left.text() + ", " + right.text() + ")",
                    "int",
                    Value.Kind.COMPARISON,
                    List.of(left, right));
        }
        String operator = code < 116
                ? List.of("+", "-", "*", "/", "%").get((code - 96) / 4)
                : List.of("<<", ">>", ">>>", "&", "|", "^").get((code - 120) / 2);
        String type = code >= 126 && left.type().equals("boolean") ? "boolean" : TYPES.get(code % (code < 116 ? 4 : 2));
        return Value.computed("(" + left.to(type) + " " + operator + " " + right.to(type) + ")", type);
    }

    /** Returns the jump of a conditional instruction. */
    static Statements.Jump test(Opcode opcode, Body body, String position) {
        int code = opcode.code();
        int target = opcode.targets().get(0);
        int relation = code >= Opcode.IFNULL ? code - Opcode.IFNULL : (code - Opcode.IFEQ) % 6;
        Value right = code >= Opcode.IFNULL ? Value.NULL : code < 159 ? Value.number(0) : body.pop();
        Value left = body.pop();
        if (code < 159 && left.kind() == Value.Kind.COMPARISON) {
            right = left.parts().get(1);
            left = left.parts().get(0);
        } else if (code < 155 && left.type().equals("boolean")) {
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
