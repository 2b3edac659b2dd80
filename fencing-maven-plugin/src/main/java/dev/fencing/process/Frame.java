package dev.fencing.process;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;

/**
 * A message on the standard output of the process. The JVM writes there too, as for a thread dump or a crash. So a
 * message is sent as marked lines, each of which is short enough for a pipe to keep it in one piece.
 */
@SuppressWarnings("ArrayRecordComponent") // Frames are never compared.
record Frame(Kind kind, byte[] content) {

    private static final String MARK = "fencing-frame ";
    private static final int BYTES_PER_LINE = 360;

    enum Kind {
        /** The beginning of the next frame's content. */
        PART,
        HEARTBEAT,
        LOG,
        REPLY,
        /** The process ends for lack of requests. It has not begun any that is on its way. */
        IDLE,
        /** Never sent: the reader has reached the end of the stream. */
        END
    }

    Frame(Kind kind) {
        this(kind, new byte[0]);
    }

    /** Returns the lines, each of which must be written with one call. */
    List<byte[]> lines() {
        List<byte[]> lines = new ArrayList<>();
        int start = 0;
        do {
            int end = Math.min(content.length, start + BYTES_PER_LINE);
            String part = Base64.getEncoder().encodeToString(Arrays.copyOfRange(content, start, end));
            lines.add(("\n" + MARK + (end < content.length ? Kind.PART : kind) + " " + part + ".\n")
                    .getBytes(StandardCharsets.US_ASCII));
            start = end;
        } while (start < content.length);
        return lines;
    }

    /** Reads a stream to its end, and separates the frames from all other lines. */
    static void read(InputStream in, Consumer<Frame> frames, Consumer<String> others) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(in, Charset.defaultCharset()));
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith(MARK) && line.endsWith(".")) {
                int space = line.lastIndexOf(' ');
                Kind kind = Kind.valueOf(line.substring(MARK.length(), space));
                content.writeBytes(Base64.getDecoder().decode(line.substring(space + 1, line.length() - 1)));
                if (kind != Kind.PART) {
                    frames.accept(new Frame(kind, content.toByteArray()));
                    content.reset();
                }
            } else if (!line.isBlank()) {
                others.accept(line);
            }
        }
    }
}
