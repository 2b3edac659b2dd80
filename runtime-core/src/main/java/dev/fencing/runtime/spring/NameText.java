package dev.fencing.runtime.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.util.ReflectionUtils;

/**
 * Turns a value into a part of a job's name. Two instances exclude each other only if they get the same text, so it
 * must not depend on the JVM, its time zone or an object's identity.
 */
final class NameText {

    private static final ConversionService SPRING = DefaultConversionService.getSharedInstance();

    /** What {@code Date.toString} gives in UTC, so that stored names stay the same there. */
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE MMM dd HH:mm:ss 'UTC' yyyy", Locale.US)
            .withZone(ZoneOffset.UTC);

    private static final int MAX_DEPTH = 8;

    private NameText() {}

    /** @throws IllegalArgumentException if the value has no such text */
    static String of(Object value) {
        return of(value, 0);
    }

    /** Whether no object of exactly this class can be a part of a name. */
    static boolean refuses(Class<?> type) {
        return !type.isPrimitive()
                && !Modifier.isAbstract(type.getModifiers())
                && !isOfPlatform(type)
                && !isConvertible(type)
                && fields(type).isEmpty();
    }

    private static String of(Object value, int depth) {
        Class<?> type = value.getClass();
        if (type == Date.class) {
            return DATE.format(((Date) value).toInstant());
        }
        if (value instanceof ZonedDateTime || value instanceof OffsetDateTime) {
            return Instant.from((Temporal) value).toString();
        }
        if (value instanceof Path path) {
            return path.toString().replace(path.getFileSystem().getSeparator(), "/");
        }
        if (isConvertible(type)) {
            return Objects.requireNonNull(SPRING.convert(value, String.class));
        }
        if (type.getPackageName().equals("java.time")) {
            return value.toString();
        }
        List<Field> fields = fields(type);
        if (fields.isEmpty() || depth == MAX_DEPTH) {
            throw new IllegalArgumentException(
                    "A job's name cannot contain a " + type.getName() + ". Use its id instead, as in #{#order.id}.");
        }
        if (fields.size() == 1) {
            return read(fields.get(0), value, depth)
                    .orElseThrow(() -> new IllegalArgumentException(
                            "The job has no name, because its " + type.getSimpleName() + " holds null."));
        }
        // The escapes keep ("a,b", "c") apart from ("a", "b,c").
        return fields.stream()
                .map(field -> read(field, value, depth)
                        .map(text -> text.replace("\\", "\\\\").replace(",", "\\,"))
                        .orElse("\\null"))
                .collect(Collectors.joining(","));
    }

    /** Spring also converts a class that merely has a constructor for a string, though it prints its identity. */
    private static boolean isConvertible(Class<?> type) {
        return SPRING.canConvert(type, String.class)
                && (type.isArray()
                        || Collection.class.isAssignableFrom(type)
                        || overrides(type, "toString")
                        || overrides(type, "hashCode"));
    }

    private static boolean overrides(Class<?> type, String name) {
        Method method = ReflectionUtils.findMethod(type, name);
        return method != null && method.getDeclaringClass() != Object.class;
    }

    /**
     * Returns the fields of a typed id or another value, ordered by name. An entity has none, because its name would
     * change with its state.
     */
    private static List<Field> fields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        ReflectionUtils.doWithFields(
                type, fields::add, field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic());
        fields.sort(Comparator.comparing(Field::getName));
        boolean isValue =
                fields.size() == 1 || fields.stream().allMatch(field -> Modifier.isFinal(field.getModifiers()));
        return isValue && fields.stream().noneMatch(field -> isOfPlatform(field.getDeclaringClass()))
                ? fields
                : List.of();
    }

    private static boolean isOfPlatform(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    private static Optional<String> read(Field field, Object owner, int depth) {
        ReflectionUtils.makeAccessible(field);
        return Optional.ofNullable(ReflectionUtils.getField(field, owner)).map(part -> of(part, depth + 1));
    }
}
