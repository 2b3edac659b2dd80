package dev.fencing.testing;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads {@code @FencedTable} from a class file (JVMS, chapter 4), because reflection does not see that annotation. */
final class FencedTables {

    private final DataInputStream in;
    private final Map<Integer, String> texts = new HashMap<>();
    private final List<String> names = new ArrayList<>();

    private FencedTables(InputStream file) {
        this.in = new DataInputStream(file);
    }

    /** Returns the tables that a class declares with the epoch predicate. */
    static List<String> of(Class<?> type) {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            List<String> names = file == null ? List.of() : new FencedTables(file).read();
            if (names.isEmpty()) {
                throw new IllegalArgumentException(
                        type.getName()
                                + " has no @FencedTable with Fence.EPOCH. Pass the name of a table that has the epoch predicate.");
            }
            return names.stream()
                    .map(each -> (each.isEmpty() ? Takeover.tableOf(type) : each).replaceAll("[\"`]", ""))
                    .toList();
        } catch (IOException e) {
            throw new IllegalArgumentException(type.getName() + " cannot be read. Pass the name of its table.", e);
        }
    }

    private List<String> read() throws IOException {
        in.skipNBytes(8);
        int constants = in.readUnsignedShort();
        int index = 1;
        while (index < constants) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> texts.put(index, in.readUTF());
                case 5, 6 -> in.skipNBytes(8);
                case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                default -> in.skipNBytes(4);
            }
            // A long or double takes two entries.
            index += tag == 5 || tag == 6 ? 2 : 1;
        }
        in.skipNBytes(6);
        in.skipNBytes(2L * in.readUnsignedShort());
        // The fields and the methods come before the attributes of the class.
        readMembers();
        readMembers();
        readAttributes();
        return names;
    }

    private void readMembers() throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            in.skipNBytes(6);
            readAttributes();
        }
    }

    private void readAttributes() throws IOException {
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            String name = readText();
            int length = in.readInt();
            if (name.equals("RuntimeInvisibleAnnotations")) {
                for (int annotations = in.readUnsignedShort(); annotations > 0; annotations--) {
                    readAnnotation();
                }
            } else {
                in.skipNBytes(length);
            }
        }
    }

    private void readAnnotation() throws IOException {
        String type = readText();
        Map<String, String> elements = new HashMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            elements.put(readText(), readValue());
        }
        if (type.equals("Ldev/fencing/annotations/FencedTable;")
                && elements.getOrDefault("fence", "EPOCH").equals("EPOCH")) {
            names.add(elements.getOrDefault("value", ""));
        }
    }

    /** Returns a string, or the name of an enum constant. */
    private String readValue() throws IOException {
        int tag = in.readUnsignedByte();
        if (tag == '@') {
            readAnnotation();
        } else if (tag == '[') {
            for (int left = in.readUnsignedShort(); left > 0; left--) {
                readValue();
            }
        } else {
            in.skipNBytes(tag == 'e' ? 2 : 0);
            return readText();
        }
        return "";
    }

    private String readText() throws IOException {
        return texts.getOrDefault(in.readUnsignedShort(), "");
    }
}
