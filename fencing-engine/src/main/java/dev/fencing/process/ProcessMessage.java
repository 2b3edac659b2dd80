package dev.fencing.process;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A message from the process. It travels on a local socket, because the JVM also writes to the standard output, as for
 * a thread dump or a crash.
 */
@SuppressWarnings("ArrayRecordComponent") // Frames are never compared.
record ProcessMessage(Kind kind, byte[] content) {

    /** The environment variable with the socket's address and port, and a key that the process sends first. */
    static final String SOCKET = "FENCING_REPLIES";

    enum Kind {
        HEARTBEAT,
        LOG,
        REPLY,
        /** The process ends for lack of requests. It has not begun any that is on its way. */
        IDLE,
        /** Never sent: the reader has reached the end of the stream. */
        END
    }

    ProcessMessage(Kind kind) {
        this(kind, new byte[0]);
    }

    @SuppressWarnings("EnumOrdinal") // Both processes run the same release.
    byte[] bytes() {
        return ByteBuffer.allocate(1 + Integer.BYTES + content.length)
                .put((byte) kind.ordinal())
                .putInt(content.length)
                .put(content)
                .array();
    }

    static ProcessMessage read(DataInputStream in) throws IOException {
        Kind kind = Kind.values()[in.readByte()];
        byte[] content = new byte[in.readInt()];
        in.readFully(content);
        return new ProcessMessage(kind, content);
    }
}
