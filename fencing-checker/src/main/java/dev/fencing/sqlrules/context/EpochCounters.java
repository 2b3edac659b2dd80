package dev.fencing.sqlrules.context;

import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sequences and one-row tables from which claims take their epochs.
 *
 * @param names in lower case and without schemas
 * @param nextValues by the name of an epoch column, the expression with which claims take it from a sequence
 */
public record EpochCounters(Set<String> names, Map<String, String> nextValues) {

    /** The counter of the runtime's schema files. */
    public static final EpochCounters DEFAULT = new EpochCounters(Set.of("job_epoch"), Map.of());

    /** Matches an expression that takes the next value of a sequence. */
    private static final Pattern NEXT = Pattern.compile(
            "(?i)(?:nextval\\s*+\\(\\s*+'?+([\\w.]++)|next\\s++value\\s++for\\s++([\\w.]++)|([\\w.]+)\\.nextval)");

    /** Matches what follows the epoch column in a claim that takes the next value of a sequence. */
    private static final Pattern NEXT_VALUE = Pattern.compile("\\s*+=\\s*+" + NEXT.pattern());

    public EpochCounters {
        names = Set.copyOf(names);
        nextValues = Map.copyOf(nextValues);
    }

    public boolean has(TableName written) {
        return names.contains(written.name());
    }

    /** Adds counters by their names as written, which may have a schema. */
    public EpochCounters and(Stream<String> written) {
        Stream<String> more =
                written.flatMap(name -> TableName.parse(name).stream()).map(TableName::name);
        return new EpochCounters(Stream.concat(names.stream(), more).collect(Collectors.toSet()), nextValues);
    }

    /** Adds other counters. */
    public EpochCounters and(EpochCounters other) {
        Map<String, String> both = new HashMap<>(other.nextValues);
        both.putAll(nextValues);
        return new EpochCounters(and(other.names.stream()).names, both);
    }

    /**
     * Adds the sequences that the claims in some files use. This searches their text, because the names must be known
     * before any statement is checked.
     */
    public EpochCounters andOfClaims(List<String> files, Declarations declarations) {
        Map<String, String> expressions = new HashMap<>();
        Set<String> sequences = new HashSet<>();
        search(files, declarations, (column, next) -> {
            String name = sequence(next);
            sequences.add(name);
            expressions.putIfAbsent(
                    column.toLowerCase(Locale.ROOT),
                    next.start(1) >= 0
                            ? "nextval('" + name + "')"
                            : next.start(2) >= 0 ? "NEXT VALUE FOR " + name : name + ".NEXTVAL");
        });
        return and(sequences.stream()).and(new EpochCounters(Set.of(), expressions));
    }

    /** Returns those sequences as they are written. */
    public static Set<String> ofClaims(List<String> files, Declarations declarations) {
        Set<String> found = new HashSet<>();
        search(files, declarations, (column, next) -> found.add(sequence(next)));
        return found;
    }

    /** Returns the sequence from which some code takes a value. */
    public static Optional<String> drawnIn(String code) {
        Matcher next = NEXT.matcher(code);
        return next.find() ? Optional.of(sequence(next)) : Optional.empty();
    }

    private static void search(List<String> files, Declarations declarations, BiConsumer<String, Matcher> found) {
        declarations.claims().stream()
                .flatMap(table ->
                        Stream.of(table.epochColumn(), table.epochColumn().toUpperCase(Locale.ROOT)))
                .distinct()
                .forEach(column -> files.forEach(text -> {
                    for (int at = text.indexOf(column); at >= 0; at = text.indexOf(column, at + 1)) {
                        Matcher next = NEXT_VALUE.matcher(text).region(at + column.length(), text.length());
                        if (next.lookingAt()) {
                            found.accept(column, next);
                        }
                    }
                }));
    }

    private static String sequence(Matcher next) {
        return next.group(next.start(1) >= 0 ? 1 : next.start(2) >= 0 ? 2 : 3);
    }
}
