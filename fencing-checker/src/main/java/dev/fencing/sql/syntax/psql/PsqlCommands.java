package dev.fencing.sql.syntax.psql;

import dev.fencing.sql.syntax.lex.Characters;
import java.util.ArrayList;
import java.util.List;

/** Parses the psql meta-commands between two statements of a script. */
final class PsqlCommands {

    /** The command name that stands for text that may contain any command, such as an unclosed comment. */
    static final String ANY = "?";

    private final String text;
    private final int limit;
    private final List<Command> commands = new ArrayList<>();

    private PsqlCommands(String text, int limit) {
        this.text = text;
        this.limit = limit;
    }

    /**
     * One command.
     *
     * @param name the name without its backslash
     * @param arguments the unparsed arguments
     */
    record Command(String name, String arguments) {

        /** Returns the first argument; empty if there is none. */
        String firstWord() {
            return arguments.substring(0, endOfFirstWord());
        }

        /** Returns the arguments after the first. */
        String rest() {
            return arguments.substring(endOfFirstWord()).strip();
        }

        private int endOfFirstWord() {
            int end = 0;
            while (end < arguments.length() && !Character.isWhitespace(arguments.charAt(end))) {
                end++;
            }
            return end;
        }
    }

    /** Returns whether any line starts with a meta-command, or any statement ends with {@code \gset}. */
    static boolean areIn(String text) {
        for (int at = text.indexOf('\\'); at >= 0; at = text.indexOf('\\', at + 1)) {
            boolean letter = at + 1 < text.length() && Character.isLetter(text.charAt(at + 1));
            if (letter && (text.startsWith("gset", at + 1) || beginsLine(text, at))) {
                return true;
            }
        }
        return false;
    }

    private static boolean beginsLine(String text, int at) {
        int before = at - 1;
        while (before >= 0 && (text.charAt(before) == ' ' || text.charAt(before) == '\t')) {
            before--;
        }
        return before < 0 || text.charAt(before) == '\n' || text.charAt(before) == '\r';
    }

    /** Returns the commands between two offsets in order, ignoring those in comments. */
    static List<Command> between(String text, int from, int to) {
        PsqlCommands parser = new PsqlCommands(text, to);
        parser.parse(from);
        return parser.commands;
    }

    private void parse(int from) {
        int i = from;
        while (i < limit) {
            if (text.charAt(i) == '\\') {
                i = command(i + 1);
            } else if (text.startsWith("--", i)) {
                i = Characters.endOfLine(text, i, limit);
            } else if (text.startsWith("/*", i)) {
                i = afterComment(i);
            } else {
                i++;
            }
        }
    }

    /** Parses one command. Its arguments end at the end of the line or at the next command. */
    private int command(int name) {
        int afterName = name;
        while (afterName < limit && Character.isLetter(text.charAt(afterName))) {
            afterName++;
        }
        int end = afterName;
        boolean quoted = false;
        while (end < limit && !isLineBreak(end) && (quoted || text.charAt(end) != '\\')) {
            quoted ^= text.charAt(end) == '\'';
            // Inside quotes, a backslash escapes the next character.
            end += quoted && text.charAt(end) == '\\' ? 2 : 1;
        }
        end = Math.min(end, limit);
        commands.add(new Command(
                text.substring(name, afterName), text.substring(afterName, end).strip()));
        return end;
    }

    private boolean isLineBreak(int i) {
        return text.charAt(i) == '\n' || text.charAt(i) == '\r';
    }

    /**
     * Returns the offset after a block comment, which may be nested. An unclosed comment may hide any command, so it is
     * recorded as {@link #ANY}.
     */
    private int afterComment(int from) {
        int depth = 1;
        int i = from + 2;
        while (i < limit && depth > 0) {
            boolean opens = text.startsWith("/*", i);
            boolean closes = text.startsWith("*/", i);
            depth += opens ? 1 : closes ? -1 : 0;
            i += opens || closes ? 2 : 1;
        }
        if (depth > 0) {
            commands.add(new Command(ANY, ""));
        }
        return i;
    }
}
