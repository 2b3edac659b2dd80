package dev.fencing.report;

import java.io.StringWriter;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultPrettyPrinter;

/** Writes indented JSON with Jackson's streaming writer. Its object mapper would take about a second to start. */
record JsonWriter(JsonGenerator out) {

    private static final JsonFactory FACTORY = new JsonFactory();

    private static final class Indented extends ObjectWriteContext.Base {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            return new DefaultPrettyPrinter();
        }
    }

    /** Returns the text of an object, whose members the argument writes. */
    static String document(Consumer<JsonWriter> members) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(new Indented(), text)) {
            out.writeStartObject();
            members.accept(new JsonWriter(out));
            out.writeEndObject();
        }
        return text.append('\n').toString();
    }

    void put(String name, String value) {
        out.writeStringProperty(name, value);
    }

    void put(String name, int value) {
        out.writeNumberProperty(name, value);
    }

    void put(String name, boolean value) {
        out.writeBooleanProperty(name, value);
    }

    void object(String name, Runnable members) {
        out.writeObjectPropertyStart(name);
        members.run();
        out.writeEndObject();
    }

    /** Writes an array with one object for each element. */
    <T> void objects(String name, Iterable<T> elements, Consumer<T> members) {
        out.writeArrayPropertyStart(name);
        for (T each : elements) {
            out.writeStartObject();
            members.accept(each);
            out.writeEndObject();
        }
        out.writeEndArray();
    }
}
