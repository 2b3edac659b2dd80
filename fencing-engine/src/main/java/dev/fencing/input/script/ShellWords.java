package dev.fencing.input.script;

import dev.fencing.input.format.StatementText;
import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Extracts the quoted arguments and here documents of a shell script, which may be SQL for a database client:
 * {@code psql -c "UPDATE …"}, {@code mysql <<EOF}. Shell variables become placeholders such as {@code ${name}}.
 */
final class ShellWords {

    static final int MAX_DEPTH = 20;
    private static final String ENDS_WORD = " \t\r\n;|&<>()=`";

    private static final Pattern HERE_DOCUMENT =
            Pattern.compile("<<(?<tabs>-?)[ \\t]*+(?<quote>['\"\\\\]?)(?<end>[A-Za-z_][\\w.]*+)['\"]?");
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w++)[^}\\n]*+}|(\\w++|[@*#?]))");

    private final String text;
    private final int to;
    private final List<Word> words = new ArrayList<>();
    private final List<Matcher> documents = new ArrayList<>();
    private int at;
    private int command;
    private boolean hasUnclosedDocument;
    private int unreadFrom = Integer.MAX_VALUE;

    private ShellWords(String text, int from, int to) {
        this.text = text;
        this.at = from;
        this.to = to;
    }

    /**
     * A quoted argument or a here document of a shell command.
     *
     * @param command the offset of the line on which that command starts
     */
    record Word(SqlText text, int command) {}

    /**
     * The result of parsing a shell script.
     *
     * @param words its quoted arguments and here documents, in the order in which they end
     * @param end the position up to which the script could be parsed
     */
    record Parsed(List<Word> words, int end) {}

    static Parsed of(String script) {
        ShellWords reader = new ShellWords(script, 0, script.length());
        while (reader.at < script.length()) {
            reader.commands('\0', 0);
            reader.at++;
        }
        int end = Math.min(reader.unreadFrom, script.length());
        return new Parsed(
                reader.words.stream()
                        .filter(word -> word.text().sourceOffset(0) < end)
                        .toList(),
                end);
    }

    /**
     * Parses shell commands until the character {@code close}, such as the {@code )} of a subshell, and stops before
     * it.
     */
    private void commands(char close, int depth) {
        if (depth >= MAX_DEPTH) {
            unreadFrom = Math.min(unreadFrom, at);
        }
        SqlText.Builder word = SqlText.builder();
        boolean quoted = false;
        while (at < to && text.charAt(at) != close) {
            char c = text.charAt(at);
            if (c == '#' && word.length() == 0 && !quoted) {
                at = endOfLine(at);
            } else if (c == '\'' || c == '"') {
                quoted = true;
                quoted(word, c, depth);
            } else if (c == '$') {
                variable(word, depth);
            } else if (c == '\\') {
                word.append(text.substring(Math.min(at + 1, to), Math.min(at + 2, to)), at + 1);
                at += 2;
            } else if (ENDS_WORD.indexOf(c) >= 0) {
                add(word, quoted);
                word = SqlText.builder();
                quoted = false;
                separator(c, depth);
            } else {
                word.append(String.valueOf(c), at++);
            }
        }
        add(word, quoted);
    }

    private void add(SqlText.Builder word, boolean quoted) {
        if (quoted) {
            words.add(new Word(word.build(), command));
        }
    }

    private void separator(char c, int depth) {
        Matcher document = HERE_DOCUMENT.matcher(text).region(at, to);
        if (c == '<' && !text.startsWith("<<<", at) && document.lookingAt()) {
            documents.add(document);
            at = document.end();
        } else if (c == '(' && depth < MAX_DEPTH) {
            at++;
            commands(')', depth + 1);
            at++;
        } else {
            at++;
            if (c == '\n') {
                documents.forEach(this::document);
                documents.clear();
                command = at;
            }
        }
    }

    private void quoted(SqlText.Builder word, char quote, int depth) {
        int from = ++at;
        if (quote == '\'') {
            int close = text.indexOf('\'', from);
            at = close < 0 ? to : Math.min(close, to);
            word.append(text.substring(from, at), from);
        } else {
            while (at < to && text.charAt(at) != '"') {
                expanded(word, depth);
            }
        }
        at++;
    }

    /**
     * Parses one piece of a double-quoted shell string or a here document, and appends it to {@code word}. A piece is
     * an escape, a variable, a {@code $(…)} command or a run of plain text.
     */
    private void expanded(SqlText.Builder word, int depth) {
        char c = text.charAt(at);
        if (c == '\\' && at + 1 < to && "\"\\$`\n".indexOf(text.charAt(at + 1)) >= 0) {
            if (text.charAt(at + 1) != '\n') {
                word.append(text.substring(at + 1, at + 2), at + 1);
            }
            at += 2;
        } else if (c == '$') {
            variable(word, depth);
        } else if (c == '`' && depth < MAX_DEPTH) {
            word.appendAt("${command}", at++);
            commands('`', depth + 1);
            at++;
        } else {
            int from = at++;
            while (at < to && "\"\\$`".indexOf(text.charAt(at)) < 0) {
                at++;
            }
            word.append(text.substring(from, at), from);
        }
    }

    private void variable(SqlText.Builder word, int depth) {
        Matcher name = VARIABLE.matcher(text).region(at, to);
        if (text.startsWith("$(", at) && depth < MAX_DEPTH) {
            word.appendAt("${command}", at);
            at += 2;
            commands(')', depth + 1);
            at++;
        } else if (name.lookingAt()) {
            String variableName = name.group(1) == null ? name.group(2) : name.group(1);
            boolean named = Character.isUnicodeIdentifierStart(variableName.charAt(0)) || variableName.charAt(0) == '_';
            word.appendAt(named ? "${" + variableName + "}" : "${argument}", at);
            at = name.end();
        } else {
            word.append("$", at++);
        }
    }

    /** Reads the body of the here document whose operator, such as {@code <<EOF}, was matched by {@code begin}. */
    private void document(Matcher begin) {
        int from = at;
        int end = at;
        while (!hasUnclosedDocument && end < to && !isClosingLine(end, begin.group("end"))) {
            end = Math.min(to, endOfLine(end) + 1);
        }
        hasUnclosedDocument |= end >= to;
        if (hasUnclosedDocument) {
            // The here document has no closing delimiter. If its first line may be an SQL write, report the rest of the
            // script as not analysed. Otherwise the << was an arithmetic shift, or the document holds no SQL.
            if (from < unreadFrom && StatementText.mayWrite(text.substring(from, endOfLine(from)))) {
                unreadFrom = from;
            }
            return;
        }
        SqlText.Builder document = SqlText.builder();
        if (begin.group("quote").isEmpty()) {
            ShellWords inside = new ShellWords(text, from, end);
            inside.command = command;
            while (inside.at < end) {
                if (text.charAt(inside.at) == '"') {
                    document.append("\"", inside.at++);
                } else {
                    inside.expanded(document, 0);
                }
            }
            words.addAll(inside.words);
            unreadFrom = Math.min(unreadFrom, inside.unreadFrom);
        } else {
            document.append(text.substring(from, end), from);
        }
        words.add(new Word(document.build(), command));
        at = text.indexOf(begin.group("end"), end) + begin.group("end").length();
    }

    /**
     * Whether the line at this offset consists of the delimiter that ends a here document, such as {@code EOF}.
     * {@code EOF)}, which also closes a subshell, counts too.
     */
    private boolean isClosingLine(int line, String word) {
        String rest = text.substring(line, endOfLine(line)).strip();
        return rest.equals(word) || rest.equals(word + ")");
    }

    private int endOfLine(int from) {
        int end = text.indexOf('\n', from);
        return end < 0 ? to : Math.min(end, to);
    }
}
