package dev.fencing.input.format;

import dev.fencing.sql.Chars;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file and its text, without a byte order mark.
 *
 * @param path the path in reports: relative to the project, with forward slashes
 * @param chars its text, with U+FFFD for undecodable bytes
 * @param malformed the position of the first such byte in the text
 */
public record TextFile(Path file, String path, Chars chars, OptionalInt malformed, Charset encoding) {

    private static final Pattern XML_ENCODING =
            Pattern.compile("<\\?xml[^>]*\\sencoding\\s*=\\s*[\"']([A-Za-z][A-Za-z0-9._-]*)");

    private static final long MAX_BYTES = 256L * 1_048_576;

    /** Returns the text as a string. This copies a large file to the heap: prefer {@link #chars()} for SQL. */
    public String text() {
        return chars.toString();
    }

    /** Returns a reader over the text, without copying it. */
    public Reader reader() {
        CharBuffer rest = CharBuffer.wrap(chars);
        return new Reader() {
            @Override
            public int read(char[] into, int offset, int length) {
                int count = Math.min(length, rest.remaining());
                rest.get(into, offset, count);
                return count == 0 && length > 0 ? -1 : count;
            }

            @Override
            public void close() {}
        };
    }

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

    /**
     * Reads a file. A byte order mark overrides {@code encoding}.
     *
     * @throws IOException if the file cannot be read
     */
    public static TextFile read(Path file, String path, Charset encoding) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException("it is larger than " + MAX_BYTES / 1_048_576 + " MB, the limit for one file");
        }
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer bytes = ByteBuffer.allocate(200);
            channel.read(bytes);
            // ISO 8859-1 gives each byte the character of the same number.
            String head = new String(bytes.array(), 0, bytes.position(), StandardCharsets.ISO_8859_1);
            if (head.startsWith("\u00EF\u00BB\u00BF")) {
                return decode(file, path, channel.position(3), StandardCharsets.UTF_8);
            }
            if (head.startsWith("\u00FF\u00FE")) {
                return decode(file, path, channel.position(2), StandardCharsets.UTF_16LE);
            }
            if (head.startsWith("\u00FE\u00FF")) {
                return decode(file, path, channel.position(2), StandardCharsets.UTF_16BE);
            }
            return decode(
                    file,
                    path,
                    channel.position(0),
                    declaredEncoding(path, head).orElse(encoding));
        }
    }

    /**
     * Returns the encoding that an XML file declares in {@code <?xml … encoding="…"?>}, or empty if it declares none or
     * Java does not support it.
     */
    private static Optional<Charset> declaredEncoding(String path, String head) {
        if (!extension(path).equals("xml")) {
            return Optional.empty();
        }
        Matcher encoding = XML_ENCODING.matcher(head);
        try {
            return encoding.lookingAt() ? Optional.of(Charset.forName(encoding.group(1))) : Optional.empty();
        } catch (UnsupportedCharsetException unknown) {
            return Optional.empty();
        }
    }

    private static TextFile decode(Path file, String path, FileChannel bytes, Charset encoding) throws IOException {
        Decoded decoded = Decoded.of(bytes, encoding);
        return new TextFile(file, path, decoded.text(), decoded.malformed(), encoding);
    }
}
