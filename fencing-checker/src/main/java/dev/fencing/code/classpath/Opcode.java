package dev.fencing.code.classpath;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A decoded JVM instruction.
 *
 * @param operand a local variable, a constant, or the dimensions of a new array
 * @param targets the offsets to which it may jump
 */
public record Opcode(int code, int operand, List<Integer> targets) {

    public static final int ACONST_NULL = 1;
    public static final int LDC = 18;
    public static final int LDC_W = 19;
    public static final int ALOAD = 25;
    public static final int ALOAD_0 = 42;
    public static final int AALOAD = 50;
    public static final int ASTORE = 58;
    public static final int ASTORE_0 = 75;
    public static final int IASTORE = 79;
    public static final int SASTORE = 86;
    public static final int DUP = 89;
    public static final int DUP2_X2 = 94;
    public static final int SWAP = 95;
    public static final int IINC = 132;
    public static final int IFEQ = 153;
    public static final int GOTO = 167;
    public static final int TABLESWITCH = 170;
    public static final int LOOKUPSWITCH = 171;
    public static final int ARETURN = 176;
    public static final int RETURN = 177;
    public static final int GETSTATIC = 178;
    public static final int PUTSTATIC = 179;
    public static final int GETFIELD = 180;
    public static final int PUTFIELD = 181;
    public static final int INVOKEVIRTUAL = 182;
    public static final int INVOKESPECIAL = 183;
    public static final int INVOKESTATIC = 184;
    public static final int INVOKEINTERFACE = 185;
    public static final int INVOKEDYNAMIC = 186;
    public static final int NEW = 187;
    public static final int ATHROW = 191;
    public static final int CHECKCAST = 192;
    public static final int WIDE = 196;
    public static final int MULTIANEWARRAY = 197;
    public static final int IFNULL = 198;
    public static final int IFNONNULL = 199;
    public static final int GOTO_W = 200;

    /** For each opcode, 16 to a line: stack slots popped, slots pushed and operand bytes; 0 where that varies. */
    private static final String SHAPES = """
            000 010 010 010 010 010 010 010 010 020 020 010 010 010 020 020
            011 012 011 012 022 011 021 011 021 011 010 010 010 010 020 020
            020 020 010 010 010 010 020 020 020 020 010 010 010 010 210 220
            210 220 210 210 210 210 101 201 101 201 101 100 100 100 100 200
            200 200 200 100 100 100 100 200 200 200 200 100 100 100 100 300
            400 300 400 300 300 300 300 100 200 000 000 000 000 000 000 000
            210 420 210 420 210 420 210 420 210 420 210 420 210 420 210 420
            210 420 210 420 110 220 110 220 210 320 210 320 210 320 210 420
            210 420 210 420 002 120 110 120 210 210 220 110 120 120 210 220
            210 110 110 110 410 210 210 410 410 102 102 102 102 102 102 202
            202 202 202 202 202 202 202 002 002 001 100 100 100 200 100 200
            100 000 002 002 002 002 002 002 002 004 004 012 111 112 110 100
            112 112 100 100 000 013 102 102 004 004""";

    /** Reads the instruction at the position of the buffer. */
    public static Opcode read(ByteBuffer bytes) {
        int start = bytes.position();
        int code = Byte.toUnsignedInt(bytes.get());
        if (code == WIDE) {
            Opcode wide = new Opcode(Byte.toUnsignedInt(bytes.get()), bytes.getChar(), List.of());
            bytes.position(start + (wide.code == IINC ? 6 : 4));
            return wide;
        } else if (code == TABLESWITCH || code == LOOKUPSWITCH) {
            List<Integer> targets = new ArrayList<>(
                    List.of(start + bytes.position((start + 4) & ~3).getInt()));
            int first = bytes.getInt();
            for (int count = code == TABLESWITCH ? bytes.getInt() - first + 1 : first; count > 0; count--) {
                targets.add(start + (code == TABLESWITCH ? bytes.getInt() : (int) bytes.getLong()));
            }
            return new Opcode(code, 0, targets);
        } else if (code == GOTO_W) {
            return new Opcode(GOTO, 0, List.of(start + bytes.getInt()));
        } else if ((code >= IFEQ && code <= GOTO) || code == IFNULL || code == IFNONNULL) {
            return new Opcode(code, 0, List.of(start + bytes.getShort()));
        } else if (code >= ALOAD_0 && code < ALOAD_0 + 4) {
            return new Opcode(ALOAD, code - ALOAD_0, List.of());
        } else if (code >= ASTORE_0 && code < ASTORE_0 + 4) {
            return new Opcode(ASTORE, code - ASTORE_0, List.of());
        }
        int length = shape(code, 2);
        bytes.position(start + 1 + length);
        return new Opcode(
                code,
                length == 2 || length == 4 ? bytes.getChar(start + 1) : Byte.toUnsignedInt(bytes.get(start + length)),
                List.of());
    }

    public int pops() {
        return code == MULTIANEWARRAY ? operand : shape(code, 0);
    }

    int pushes() {
        return shape(code, 1);
    }

    public boolean fallsThrough() {
        return code != ATHROW && (code < GOTO || code > RETURN);
    }

    private static int shape(int code, int column) {
        return SHAPES.charAt(4 * code + column) - '0';
    }
}
