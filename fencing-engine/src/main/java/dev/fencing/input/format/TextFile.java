package dev.fencing.input.format;

import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.OptionalInt;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.XmlStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * A file and its text, without a byte order mark.
 *
 * @param path the path in reports: relative to the project, with forward slashes
 * @param text its text, with U+FFFD for undecodable bytes
 * @param malformed the position of the first such byte in the text
 */
public record TextFile(Path file, String path, String text, OptionalInt malformed, Charset encoding) {

    private static final long MAX_BYTES = 256L * 1_048_576;

    /** Returns the file name without its folders. */
    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns the extension in lower case, or the whole name if it has none. */
    public String extension() {
        return extension(name());
    }

    public static String extension(String fileName) {
        return fileName.substring(fileName.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    /** Returns the file's folder relative to the project root, or an empty string for a file directly in the root. */
    public String folder() {
        return path.contains("/") ? path.substring(0, path.lastIndexOf('/')) : "";
    }

    /** Returns the line of an offset, counted from 1. */
    public long line(int offset) {
        return 1
                + text.chars().limit(Math.max(0, offset)).filter(c -> c == '\n').count();
    }

    /**
     * Reads a file. A byte order mark overrides the configured encoding, and so does the declaration of an XML file.
     *
     * @throws IOException if the file cannot be read
     */
    public static TextFile read(Path file, String path, Charset configured) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException("it is larger than " + MAX_BYTES / 1_048_576 + " MB, the limit for one file");
        }
        byte[] bytes = Files.readAllBytes(file);
        ByteOrderMark mark = byteOrderMark(bytes);
        if (mark != null) {
            return decode(file, path, bytes, mark.length(), Charset.forName(mark.getCharsetName()));
        }
        return decode(file, path, bytes, 0, extension(path).equals("xml") ? ofXml(bytes, configured) : configured);
    }

    private static @Nullable ByteOrderMark byteOrderMark(byte[] bytes) throws IOException {
        try (BOMInputStream in = BOMInputStream.builder()
                .setByteArray(bytes)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8,
                        ByteOrderMark.UTF_16LE,
                        ByteOrderMark.UTF_16BE,
                        ByteOrderMark.UTF_32LE,
                        ByteOrderMark.UTF_32BE)
                .get()) {
            return in.getBOM();
        }
    }

    private static Charset ofXml(byte[] bytes, Charset configured) throws IOException {
        try (XmlStreamReader in = XmlStreamReader.builder()
                .setByteArray(bytes)
                .setCharset(configured)
                .get()) {
            return Charset.forName(in.getEncoding());
        } catch (UnsupportedEncodingException unknown) {
            // Such a file may have nothing to do with the database. If it does, its undecodable bytes are reported.
            return configured;
        }
    }

    private static TextFile decode(Path file, String path, byte[] bytes, int start, Charset encoding) {
        String text = new String(bytes, start, bytes.length - start, encoding);
        OptionalInt malformed = OptionalInt.empty();
        // The file itself may contain this character.
        if (text.indexOf('\uFFFD') >= 0) {
            CharBuffer decoded = CharBuffer.allocate(text.length());
            if (encoding.newDecoder()
                    .decode(ByteBuffer.wrap(bytes).position(start), decoded, true)
                    .isError()) {
                malformed = OptionalInt.of(decoded.position());
            }
        }
        return new TextFile(file, path, text, malformed, encoding);
    }
}
