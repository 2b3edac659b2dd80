package dev.fencing.process;

import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableIndex;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies plain values between two JVMs that run the same release: records, enums, collections and the types in
 * {@link Kind}. Setting up a JSON mapper would take longer in each JVM than all the copying does.
 */
final class ValueCodec {

    private enum Kind {
        STRING,
        INTEGER,
        LONG,
        BOOLEAN,
        ENUM,
        RECORD,
        LIST,
        SET,
        MAP,
        OPTIONAL,
        OPTIONAL_INT,
        PATH,
        PATTERN,
        DECLARATIONS
    }

    private static final List<Kind> KINDS = List.of(Kind.values());
    private static final Map<String, RecordType> RECORDS = new ConcurrentHashMap<>();

    private record RecordType(Constructor<?> constructor, List<Method> accessors) {}

    private ValueCodec() {}

    static byte[] encode(Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            write(value, new DataOutputStream(bytes));
        } catch (IOException | ReflectiveOperationException failed) {
            throw new IllegalStateException("Cannot encode " + value.getClass(), failed);
        }
        return bytes.toByteArray();
    }

    static Object decode(byte[] bytes) {
        try {
            return read(ByteBuffer.wrap(bytes));
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("Cannot decode a value", failed);
        }
    }

    private static void write(Object value, DataOutputStream out) throws IOException, ReflectiveOperationException {
        switch (value) {
            case String text -> writeText(Kind.STRING, text, out);
            case Integer number -> {
                out.write(KINDS.indexOf(Kind.INTEGER));
                out.writeInt(number);
            }
            case Long _ -> writeText(Kind.LONG, value.toString(), out);
            case Boolean _ -> writeText(Kind.BOOLEAN, value.toString(), out);
            case Enum<?> constant -> {
                writeText(Kind.ENUM, constant.getDeclaringClass().getName(), out);
                write(constant.name(), out);
            }
            case Record _ -> {
                writeText(Kind.RECORD, value.getClass().getName(), out);
                for (Method accessor : recordType(value.getClass().getName()).accessors()) {
                    write(accessor.invoke(value), out);
                }
            }
            case Collection<?> all -> writeAll(all instanceof Set ? Kind.SET : Kind.LIST, all, out);
            case Map<?, ?> map -> {
                writeAll(Kind.MAP, map.keySet(), out);
                for (Object each : map.values()) {
                    write(each, out);
                }
            }
            case Optional<?> optional ->
                writeAll(Kind.OPTIONAL, optional.stream().toList(), out);
            case OptionalInt optional ->
                writeAll(Kind.OPTIONAL_INT, optional.stream().boxed().toList(), out);
            case Path path ->
                // Unlike its text, the URI keeps a file name that the locale cannot represent.
                writeText(Kind.PATH, path.toUri().toString(), out);
            case Pattern pattern -> {
                writeText(Kind.PATTERN, pattern.pattern(), out);
                out.writeInt(pattern.flags());
            }
            case Declarations tables -> writeText(Kind.DECLARATIONS, TableIndex.write(tables), out);
            default -> throw new IllegalArgumentException("Not a plain value: " + value.getClass());
        }
    }

    private static void writeAll(Kind kind, Collection<?> all, DataOutputStream out)
            throws IOException, ReflectiveOperationException {
        out.write(KINDS.indexOf(kind));
        out.writeInt(all.size());
        for (Object each : all) {
            write(each, out);
        }
    }

    private static void writeText(Kind kind, String text, DataOutputStream out) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.write(KINDS.indexOf(kind));
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static Object read(ByteBuffer in) throws ReflectiveOperationException {
        return switch (KINDS.get(in.get())) {
            case STRING -> readText(in);
            case INTEGER -> in.getInt();
            case LONG -> Long.valueOf(readText(in));
            case BOOLEAN -> Boolean.valueOf(readText(in));
            case ENUM -> constant(Class.forName(readText(in)), read(in));
            case RECORD -> {
                RecordType type = recordType(readText(in));
                yield type.constructor()
                        .newInstance(readAll(type.accessors().size(), in).toArray());
            }
            case LIST -> readAll(in.getInt(), in);
            case SET -> new LinkedHashSet<>(readAll(in.getInt(), in));
            case MAP -> {
                Map<Object, Object> map = new LinkedHashMap<>();
                for (Object key : readAll(in.getInt(), in)) {
                    map.put(key, read(in));
                }
                yield map;
            }
            case OPTIONAL -> in.getInt() == 0 ? Optional.empty() : Optional.of(read(in));
            case OPTIONAL_INT -> in.getInt() == 0 ? OptionalInt.empty() : OptionalInt.of((Integer) read(in));
            case PATH -> Path.of(URI.create(readText(in)));
            case PATTERN -> Pattern.compile(readText(in), in.getInt());
            case DECLARATIONS -> TableIndex.read(readText(in));
        };
    }

    private static List<Object> readAll(int count, ByteBuffer in) throws ReflectiveOperationException {
        List<Object> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add(read(in));
        }
        return all;
    }

    private static String readText(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static Object constant(Class<?> type, Object name) {
        return Stream.of(type.getEnumConstants())
                .filter(each -> ((Enum<?>) each).name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static RecordType recordType(String name) throws ReflectiveOperationException {
        RecordType known = RECORDS.get(name);
        if (known == null) {
            Class<?> type = Class.forName(name);
            List<Method> accessors = Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .toList();
            Constructor<?> constructor = type.getDeclaredConstructor(
                    accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new));
            // The rows of a report are private to their package.
            constructor.setAccessible(true);
            accessors.forEach(each -> each.setAccessible(true));
            known = new RecordType(constructor, accessors);
            RECORDS.put(name, known);
        }
        return known;
    }
}
