package dev.fencing.input.format;

import dev.fencing.sql.Chars;
import java.io.CharArrayWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.OptionalInt;

/**
 * The decoded text of a file. A large file's text is kept outside the heap, in a memory-mapped temporary file, if one
 * can be written.
 *
 * @param malformed the position in the text of the first undecodable byte, if any; such bytes become U+FFFD
 */
record Decoded(Chars text, OptionalInt malformed) {

    private static final int MAX_BYTES_ON_HEAP = 256 * 1024;
    private static final int BLOCK = 8 * 1024;

    private interface Sink {
        void write(CharBuffer block) throws IOException;
    }

    /** Decodes a file into text, starting at the channel's current position. */
    static Decoded of(FileChannel file, Charset encoding) throws IOException {
        long start = file.position();
        if (file.size() > MAX_BYTES_ON_HEAP) {
            try {
                return inTemporaryFile(file, encoding);
            } catch (IOException unusable) {
                // In a container, java.io.tmpdir may be missing, full or read-only.
                file.position(start);
            }
        }
        return onHeap(file, encoding);
    }

    private static Decoded onHeap(FileChannel file, Charset encoding) throws IOException {
        // Decoding in one call is much faster, but does not tell a replaced byte from a U+FFFD in the file.
        long start = file.position();
        String whole = new String(Channels.newInputStream(file).readAllBytes(), encoding);
        if (whole.indexOf('\uFFFD') < 0) {
            return new Decoded(Chars.of(whole), OptionalInt.empty());
        }
        file.position(start);
        CharArrayWriter text = new CharArrayWriter((int) file.size());
        OptionalInt malformed = decode(file, encoding, block -> text.write(block.array(), 0, block.limit()));
        return new Decoded(Chars.of(text.toString()), malformed);
    }

    private static Decoded inTemporaryFile(FileChannel file, Charset encoding) throws IOException {
        // The memory mapping stays valid after the channel is closed. The temporary file's disk space is freed when the
        // text is garbage collected.
        try (FileChannel spill = FileChannel.open(
                Files.createTempFile("fencing", ".chars"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            ByteBuffer bytes = ByteBuffer.allocate(2 * BLOCK).order(ByteOrder.nativeOrder());
            OptionalInt malformed = decode(file, encoding, block -> {
                bytes.clear().limit(2 * block.length()).asCharBuffer().put(block);
                while (bytes.hasRemaining()) {
                    spill.write(bytes);
                }
            });
            return new Decoded(
                    Chars.of(spill.map(FileChannel.MapMode.READ_ONLY, 0, spill.size())
                            .order(ByteOrder.nativeOrder())
                            .asCharBuffer()),
                    malformed);
        }
    }

    private static OptionalInt decode(FileChannel file, Charset encoding, Sink sink) throws IOException {
        CharsetDecoder decoder = encoding.newDecoder();
        ByteBuffer bytes = ByteBuffer.allocate(BLOCK);
        CharBuffer block = CharBuffer.allocate(BLOCK);
        OptionalInt malformed = OptionalInt.empty();
        int length = 0;
        boolean finished = false;
        while (!finished) {
            boolean last = file.read(bytes) < 0;
            CoderResult result = decoder.decode(bytes.flip(), block.clear(), last);
            bytes.compact();
            length += block.position();
            if (result.isError()) {
                malformed = OptionalInt.of(length);
                decoder.onMalformedInput(CodingErrorAction.REPLACE).onUnmappableCharacter(CodingErrorAction.REPLACE);
            }
            sink.write(block.flip());
            finished = last && result.isUnderflow();
        }
        return malformed;
    }
}
