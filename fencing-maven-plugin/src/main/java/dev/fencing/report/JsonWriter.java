package dev.fencing.report;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/** Writes indented JSON with Jackson's streaming writer. Its object mapper would take about a second to start. */
record JsonWriter(JsonGenerator out) {

    private static final JsonFactory FACTORY = new JsonFactory();

    /** Returns the text of an object, whose members the argument writes. */
    static String document(Consumer<JsonWriter> members) {
        StringWriter text = new StringWriter();
        write(() -> {
            try (JsonGenerator out = FACTORY.createGenerator(text).useDefaultPrettyPrinter()) {
                out.writeStartObject();
                members.accept(new JsonWriter(out));
                out.writeEndObject();
            }
        });
        return text.append('\n').toString();
    }

    void put(String name, String value) {
        write(() -> out.writeStringField(name, value));
    }

    void put(String name, int value) {
        write(() -> out.writeNumberField(name, value));
    }

    void put(String name, boolean value) {
        write(() -> out.writeBooleanField(name, value));
    }

    void object(String name, Runnable members) {
        write(() -> {
            out.writeObjectFieldStart(name);
            members.run();
            out.writeEndObject();
        });
    }

    /** Writes an array with one object for each element. */
    <T> void objects(String name, Iterable<T> elements, Consumer<T> members) {
        write(() -> {
            out.writeArrayFieldStart(name);
            for (T each : elements) {
                out.writeStartObject();
                members.accept(each);
                out.writeEndObject();
            }
            out.writeEndArray();
        });
    }

    private interface Output {
        void write() throws IOException;
    }

    private static void write(Output output) {
        try {
            output.write();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
