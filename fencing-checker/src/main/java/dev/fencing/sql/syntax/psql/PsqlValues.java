package dev.fencing.sql.syntax.psql;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.psql.PsqlCommands.Command;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tracks the values of psql variables through a script. */
final class PsqlValues {

    static final Value UNKNOWN = new Value.Unknown();

    /**
     * The most tokens of {@code \gset} queries that are analysed per script. After that, a {@code \gset} is assumed to
     * set any variable to an unknown value.
     */
    private static final int MAX_TOKENS = 100_000;

    /**
     * The most prefixes that are tracked for {@code SELECT * … \gset prefix}. After that, such a query is assumed to
     * set any variable to an unknown value.
     */
    private static final int MAX_PREFIXES = 16;

    /**
     * Matches a {@code \set} value that only copies another psql variable ({@code :name}) or an environment variable
     * ({@code echo $NAME} in backticks).
     */
    private static final Pattern COPY = Pattern.compile(":(?<name>\\w{1,64})|`echo[ ]{1,3}\"?\\$\\{?\\w{1,64}\\}?\"?`");

    private final PsqlBranches values = new PsqlBranches();
    /**
     * The prefix of each {@code SELECT * … \gset prefix} so far. The columns are unknown, so any variable with such a
     * prefix may have been set.
     */
    private final Set<String> unlisted = new HashSet<>();

    private int tokens;
    private int commands;
    private int invalidatedAt;

    /** The value of a variable that the script sets. */
    sealed interface Value {

        /**
         * A literal value.
         *
         * @param since the sequence number of the command that set it
         */
        record Known(String text, int since) implements Value {

            /** Compares only the text, regardless of which command set it. */
            @Override
            public boolean equals(Object other) {
                return other instanceof Known known && text.equals(known.text);
            }

            @Override
            public int hashCode() {
                return text.hashCode();
            }
        }

        /** A value that depends on a branch or on a query result. */
        record Unknown() implements Value {}
    }

    /** Returns the value of a variable; empty if it is a parameter, which the script's caller supplies. */
    Optional<Value> of(String name) {
        Optional<Value> value = values.get(name);
        if (value.isEmpty()) {
            return unlisted.stream().anyMatch(name::startsWith) ? Optional.of(UNKNOWN) : value;
        }
        return value.map(v -> v instanceof Value.Known known && known.since < invalidatedAt ? UNKNOWN : v);
    }

    /**
     * Applies the effect of a psql command on the variables. {@code before} is the preceding SQL statement, whose
     * result {@code \gset} stores.
     */
    void run(Command command, Tokens before) {
        commands++;
        switch (command.name()) {
            case "set" -> set(command);
            case "gset" -> storeRow(lower(command.firstWord()), before);
            // After these commands the variable's value comes from outside the script, so it counts as a parameter.
            case "unset", "getenv" -> values.set(lower(command.firstWord()), Optional.empty());
            case "prompt" -> values.set(lower(lastWord(command.arguments())), Optional.empty());
            case "i", "ir", "include", "include_relative", PsqlCommands.ANY -> invalidatedAt = commands;
            case "if" -> values.begin();
            case "elif" -> values.next(false);
            case "else" -> values.next(true);
            case "endif" -> values.end();
            default -> {}
        }
    }

    private void storeRow(String prefix, Tokens query) {
        PsqlRow row = PsqlRow.of(query);
        tokens += query.size();
        if (row.hasStar() || tokens > MAX_TOKENS) {
            invalidatedAt = commands;
            boolean withinLimits = unlisted.size() < MAX_PREFIXES && tokens <= MAX_TOKENS;
            unlisted.add(withinLimits ? prefix : "");
        }
        if (tokens <= MAX_TOKENS) {
            row.columns()
                    .forEach((name, isEpoch) ->
                            values.set(prefix + name, isEpoch ? Optional.empty() : Optional.of(UNKNOWN)));
        }
    }

    private void set(Command command) {
        String name = lower(command.firstWord());
        Matcher copied = COPY.matcher(command.rest());
        if (copied.matches()) {
            // Copy what is known about the other psql variable. An environment variable comes from outside the script,
            // so it counts as a parameter.
            Optional<String> other = Optional.ofNullable(copied.group("name"));
            values.set(name, other.flatMap(o -> of(lower(o))));
        } else {
            Value value = text(command.rest())
                    .<Value>map(text -> new Value.Known(text, commands))
                    .orElse(UNKNOWN);
            values.set(name, Optional.of(value));
        }
    }

    private static String lastWord(String words) {
        String[] all = words.split("\\s+", -1);
        return all[all.length - 1];
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** Concatenates the arguments as {@code \set} does; empty if they contain escapes or substitutions. */
    private static Optional<String> text(String words) {
        StringBuilder value = new StringBuilder();
        boolean quoted = false;
        for (int i = 0; i < words.length(); i++) {
            char c = words.charAt(i);
            boolean doubled = c == '\'' && quoted && i + 1 < words.length() && words.charAt(i + 1) == '\'';
            if (doubled) {
                value.append(c);
                i++;
            } else if (c == '\'') {
                quoted = !quoted;
            } else if (c == '\\' || (!quoted && (c == ':' || c == '`' || c == '"'))) {
                return Optional.empty();
            } else if (quoted || !Character.isWhitespace(c)) {
                value.append(c);
            }
        }
        return quoted ? Optional.empty() : Optional.of(value.toString());
    }
}
