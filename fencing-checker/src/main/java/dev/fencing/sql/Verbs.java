package dev.fencing.sql;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The groups of SQL verbs. Code that needs other keywords too adds them to a group, so that a new verb is added in one
 * place.
 */
public final class Verbs {

    /** What a row trigger fires for, and what a branch of {@code MERGE} or an entity query can do. */
    public static final Verbs ROW_EVENTS = new Verbs(List.of("INSERT", "UPDATE", "DELETE"));

    /** The writes that can be part of a larger statement, such as {@code WITH}. */
    public static final Verbs DML = ROW_EVENTS.and("MERGE");

    /** The writes of standard SQL. */
    public static final Verbs STANDARD_WRITES = DML.and("TRUNCATE");

    /** The standard writes and MySQL's {@code REPLACE}, which is also the name of a function. */
    public static final Verbs COMMON_WRITES = STANDARD_WRITES.and("REPLACE");

    /** The writes of all dialects, bulk loads included. */
    public static final Verbs WRITES = COMMON_WRITES.and("UPSERT", "COPY", "LOAD");

    /** The writes that can add single rows. */
    public static final Verbs INSERTING = new Verbs(List.of("INSERT", "MERGE", "REPLACE", "UPSERT"));

    public static final Verbs DDL = new Verbs(List.of("CREATE", "ALTER", "DROP"));

    /** The first words by which a text is recognised as a statement. */
    public static final Verbs STATEMENTS = COMMON_WRITES
            .and(DDL)
            .and(
                    "SELECT", "WITH", "SET", "CALL", "EXEC", "EXECUTE", "BEGIN", "DECLARE", "DO", "EXPLAIN", "COPY",
                    "LOAD");

    private final List<String> words;

    private Verbs(List<String> words) {
        this.words = words;
    }

    /** Returns this group with more keywords, which are given in upper case. */
    public Verbs and(String... keywords) {
        return new Verbs(
                Stream.concat(words.stream(), Stream.of(keywords)).distinct().toList());
    }

    public Verbs and(Verbs other) {
        return and(other.toArray());
    }

    /** Whether a token is one of these words, in any case. */
    public boolean includes(Token token) {
        for (String word : words) {
            if (token.is(word)) {
                return true;
            }
        }
        return false;
    }

    public Set<String> upperCase() {
        return Set.copyOf(words);
    }

    public Set<String> lowerCase() {
        return words.stream().map(word -> word.toLowerCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
    }

    public String[] toArray() {
        return words.toArray(String[]::new);
    }

    /**
     * Returns the alternatives of a regular expression for these writes up to their table, such as {@code DELETE FROM}.
     * Each repetition in it is bounded, so a search takes linear time.
     */
    public String beforeTable() {
        return words.stream()
                .map(word -> word
                        + switch (word) {
                            case "UPDATE" -> "";
                            case "DELETE" -> "\\s{1,80}+FROM";
                            case "TRUNCATE" -> "(?:\\s{1,80}+TABLE)?";
                            default -> "\\s{1,80}+(?:IGNORE\\s)?INTO";
                        })
                .collect(Collectors.joining("|"));
    }

    /** Returns the words as the alternatives of a regular expression, in upper case and without parentheses. */
    public String alternatives() {
        return String.join("|", words);
    }
}
