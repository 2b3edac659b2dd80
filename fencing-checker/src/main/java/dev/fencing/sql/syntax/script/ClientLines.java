package dev.fencing.sql.syntax.script;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Reading;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.syntax.lex.Characters;
import dev.fencing.sql.syntax.lex.Scanner;
import java.util.Locale;
import java.util.Set;

/** Recognises the lines of a script that the command-line client handles instead of sending them to the database. */
final class ClientLines {

    /** SQL*Plus commands that end at the end of the line (User's Guide, "Command Reference"). */
    private static final Set<String> SQLPLUS = Set.of(
            "PROMPT",
            "PRO",
            "REM",
            "REMARK",
            "SPOOL",
            "WHENEVER",
            "EXIT",
            "QUIT",
            "CONNECT",
            "CONN",
            "DISCONNECT",
            "DEFINE",
            "DEF",
            "UNDEFINE",
            "COLUMN",
            "COL",
            "TTITLE",
            "BTITLE",
            "ACCEPT",
            "PAUSE",
            "VARIABLE",
            "VAR",
            "SHOW",
            "SHO",
            "START",
            "BREAK",
            "CLEAR",
            "COMPUTE",
            "DESC",
            "DESCRIBE",
            "PRINT",
            "TIMING",
            "STORE");

    /**
     * In an Oracle script, SET followed by one of these words is SQL, as in {@code SET TRANSACTION}. Any other SET is a
     * SQL*Plus command.
     */
    private static final Set<String> SQL_SETTINGS =
            Set.of("TRANSACTION", "ROLE", "CONSTRAINT", "CONSTRAINTS", "SCHEMA");

    /** psql commands that end the current statement (psql manual, "Meta-Commands"). */
    private static final Set<String> PSQL_SENDS =
            Set.of("g", "gx", "gset", "gexec", "gdesc", "watch", "crosstabview", "p", "r", "c", "connect");

    private final String text;
    private final Dialect.ClientCommands kind;
    private final boolean splitsAtMarkers;
    private String delimiter = "";

    ClientLines(String text, Dialect dialect) {
        this.text = text;
        this.kind = dialect.clientCommands();
        this.splitsAtMarkers =
                dialect instanceof Reading reading && reading.runner().splitsAtMarkers();
    }

    /**
     * A command of the command-line client: how it affects the splitting into statements, and the offset at which it
     * ends.
     */
    record Command(Effect effect, int end) {

        static final Command NONE = new Command(Effect.NONE, 0);
    }

    enum Effect {
        /** There is no command at this position. */
        NONE,
        /** The command is skipped and does not affect the statement around it. */
        SKIPS,
        ENDS_STATEMENT,
        /**
         * The command ends the statement and executes each value of its result as SQL, as psql's {@code \gexec} does.
         */
        RUNS_ROWS,
        ENDS_BATCH,
        /** The command may write to a table, as psql's {@code \copy} does, so it is checked like an SQL statement. */
        IS_STATEMENT
    }

    /** Returns the custom statement delimiter; empty if it is the semicolon. */
    String delimiter() {
        return delimiter;
    }

    /** Returns the command that starts at the scanner's current token. */
    Command at(Scanner scanner, boolean betweenStatements) {
        if (kind == Dialect.ClientCommands.NONE && !splitsAtMarkers) {
            return Command.NONE;
        }
        int start = scanner.start;
        if (scanner.kind == TokenKind.WORD) {
            return word(scanner, betweenStatements);
        }
        return switch (text.charAt(start)) {
            case '\\' ->
                supports(Dialect.ClientCommands.PSQL) || supports(Dialect.ClientCommands.MYSQL)
                        ? backslash(start)
                        : Command.NONE;
            case '/' ->
                (splitsAtMarkers || supports(Dialect.ClientCommands.SQLPLUS)) && isAlone(start, scanner.end)
                        ? new Command(Effect.ENDS_STATEMENT, scanner.end)
                        : Command.NONE;
            case ':' ->
                kind == Dialect.ClientCommands.SQLCMD && beginsLine(start)
                        ? (text.startsWith("!!", start + 1)
                                ? shell(start)
                                : new Command(Effect.SKIPS, endOfLine(start)))
                        : Command.NONE;
            case '!' ->
                kind == Dialect.ClientCommands.SQLPLUS && betweenStatements && beginsLine(start)
                        ? shell(start)
                        : Command.NONE;
            case '.' ->
                supports(Dialect.ClientCommands.SQLITE) && betweenStatements && beginsLine(start)
                        ? dot(start)
                        : Command.NONE;
            case '@' ->
                kind == Dialect.ClientCommands.SQLPLUS && betweenStatements && beginsLine(start)
                        ? new Command(Effect.SKIPS, endOfLine(start))
                        : Command.NONE;
            default -> Command.NONE;
        };
    }

    /**
     * Handles a client command that runs a shell command. If the line contains quotes, it is checked like a statement,
     * because it may pass SQL to another client, as in {@code \! psql -c "DELETE …"}.
     */
    private Command shell(int start) {
        int line = endOfLine(start);
        boolean quotes = text.substring(start, line).indexOf('"') >= 0
                || text.substring(start, line).indexOf('\'') >= 0;
        return new Command(quotes ? Effect.IS_STATEMENT : Effect.SKIPS, line);
    }

    private boolean supports(Dialect.ClientCommands commands) {
        return kind == commands || kind == Dialect.ClientCommands.ANY;
    }

    private Command word(Scanner scanner, boolean betweenStatements) {
        int start = scanner.start;
        char first = Character.toLowerCase(text.charAt(start));
        if (first == 'g'
                && (splitsAtMarkers || supports(Dialect.ClientCommands.SQLCMD))
                && scanner.isWord("GO")
                && isGoLine(start, scanner.end)) {
            return new Command(Effect.ENDS_BATCH, endOfLine(start));
        }
        if (!betweenStatements) {
            return Command.NONE;
        }
        if (supports(Dialect.ClientCommands.MYSQL)) {
            if (first == 'd' && scanner.isWord("DELIMITER")) {
                return delimiter(scanner.end);
            }
            if (kind == Dialect.ClientCommands.MYSQL && first == 's' && scanner.isWord("SOURCE")) {
                return new Command(Effect.SKIPS, endOfLine(start));
            }
            if (kind == Dialect.ClientCommands.MYSQL && first == 's' && scanner.isWord("SYSTEM")) {
                return shell(start);
            }
        }
        if (first == 'u'
                && (supports(Dialect.ClientCommands.MYSQL) || kind == Dialect.ClientCommands.SQLCMD)
                && scanner.isWord("USE")) {
            return new Command(Effect.SKIPS, endOfWord(skipSpaces(scanner.end)));
        }
        return kind == Dialect.ClientCommands.SQLPLUS && beginsLine(start) ? sqlPlus(scanner) : Command.NONE;
    }

    private Command sqlPlus(Scanner scanner) {
        int line = endOfLine(scanner.start);
        String word = text.substring(scanner.start, scanner.end).toUpperCase(Locale.ROOT);
        int next = skipSpaces(scanner.end);
        if (word.equals("SET")) {
            String setting = text.substring(next, endOfWord(next)).toUpperCase(Locale.ROOT);
            return SQL_SETTINGS.contains(setting) ? Command.NONE : new Command(Effect.SKIPS, line);
        }
        if (word.equals("EXEC") || word.equals("EXECUTE")) {
            return text.regionMatches(true, next, "IMMEDIATE", 0, 9)
                    ? Command.NONE
                    : new Command(Effect.IS_STATEMENT, line);
        }
        if (word.equals("HOST") || word.equals("HO")) {
            return shell(scanner.start);
        }
        return SQLPLUS.contains(word) ? new Command(Effect.SKIPS, line) : Command.NONE;
    }

    private Command delimiter(int afterWord) {
        // Flyway also accepts the delimiter on a later line.
        int from = afterWord;
        while (from < text.length() && Characters.isBlank(text.charAt(from))) {
            from++;
        }
        int line = endOfLine(from);
        int to = from;
        while (to < line && !Characters.isBlank(text.charAt(to))) {
            to++;
        }
        if (to == from) {
            return Command.NONE;
        }
        String mark = text.substring(from, to);
        delimiter = mark.equals(";") ? "" : mark;
        return new Command(Effect.SKIPS, line);
    }

    private Command backslash(int start) {
        int line = endOfLine(start);
        int end = start + 1;
        while (end < line && Character.isLetter(text.charAt(end))) {
            end++;
        }
        String command = text.substring(start + 1, end);
        if (command.isEmpty()) {
            if (start + 1 < line && text.charAt(start + 1) == '!') {
                return shell(start);
            }
            boolean separates = start + 1 < line && text.charAt(start + 1) == ';';
            return separates
                    ? new Command(Effect.ENDS_STATEMENT, start + 2)
                    : new Command(Effect.SKIPS, start + 1 < line ? line : start + 1);
        }
        if (command.equalsIgnoreCase("copy")) {
            return new Command(Effect.IS_STATEMENT, line);
        }
        if (kind != Dialect.ClientCommands.MYSQL && runsRows(command, text.substring(end, line))) {
            return new Command(Effect.RUNS_ROWS, line);
        }
        boolean mysql = command.equals("G") || kind == Dialect.ClientCommands.MYSQL;
        if (mysql || PSQL_SENDS.contains(command)) {
            return new Command(Effect.ENDS_STATEMENT, mysql ? start + 2 : endOfArguments(end, line));
        }
        return new Command(Effect.SKIPS, command.equals("bind") ? endOfBind(end, line) : endOfArguments(end, line));
    }

    /** In psql, two backslashes end a command, and SQL may follow on the same line. */
    private int endOfArguments(int from, int line) {
        boolean quoted = false;
        for (int i = from; i < line; i++) {
            quoted ^= text.charAt(i) == '\'';
            if (!quoted && text.startsWith("\\\\", i)) {
                return i + 2;
            }
        }
        return line;
    }

    /** Matches {@code \gexec}, and {@code \g |psql}, which pipes the result rows to another client. */
    private static boolean runsRows(String command, String arguments) {
        int pipe = command.equals("g") ? arguments.indexOf('|') : -1;
        return command.equals("gexec") || (pipe >= 0 && arguments.indexOf("psql", pipe) > 0);
    }

    /** Returns the end of the arguments of {@code \bind}, which another command may follow on the same line. */
    private int endOfBind(int from, int line) {
        int next = text.indexOf('\\', from);
        return next >= 0 && next < line ? next : line;
    }

    private Command dot(int start) {
        if (start + 1 >= text.length() || !Character.isLetter(text.charAt(start + 1))) {
            return Command.NONE;
        }
        if (text.startsWith(".shell ", start) || text.startsWith(".system ", start)) {
            return shell(start);
        }
        Effect effect = text.regionMatches(true, start, ".import", 0, 7) ? Effect.IS_STATEMENT : Effect.SKIPS;
        return new Command(effect, endOfLine(start));
    }

    /**
     * Returns whether the text between the offsets is psql's {@code \copy … from stdin}, whose data is on the following
     * lines.
     */
    boolean copiesFromStdin(int from, int to) {
        String line = text.substring(from, to).toLowerCase(Locale.ROOT);
        int at = line.lastIndexOf(" from ");
        return line.startsWith("\\copy")
                && at >= 0
                && line.substring(at + 6).stripLeading().startsWith("stdin");
    }

    /**
     * Returns the end of the COPY data that starts on the line after {@code from}; negative if it has no end marker.
     */
    int endOfData(int from) {
        int at = endOfLine(from);
        while (true) {
            int mark = text.indexOf("\\.", at);
            if (mark < 0) {
                return -1;
            }
            if (mark > 0 && isLineBreak(text.charAt(mark - 1)) && endOfLine(mark) == mark + 2) {
                return mark + 2;
            }
            at = mark + 2;
        }
    }

    private boolean isGoLine(int start, int end) {
        if (!beginsLine(start)) {
            return false;
        }
        int i = skipSpaces(end);
        while (i < text.length() && Character.isDigit(text.charAt(i))) {
            i++;
        }
        i = skipSpaces(i);
        return i >= text.length() || isLineBreak(text.charAt(i)) || text.startsWith("--", i) || text.charAt(i) == ';';
    }

    private boolean isAlone(int start, int end) {
        int i = skipSpaces(end);
        return beginsLine(start) && (i >= text.length() || isLineBreak(text.charAt(i)));
    }

    boolean beginsLine(int start) {
        int i = start - 1;
        while (i >= 0 && Characters.isBlank(text.charAt(i)) && !isLineBreak(text.charAt(i))) {
            i--;
        }
        return i < 0 || isLineBreak(text.charAt(i));
    }

    private int endOfLine(int from) {
        return Characters.endOfLine(text, from, text.length());
    }

    private int endOfWord(int from) {
        int i = from;
        while (i < text.length() && !Characters.isBlank(text.charAt(i)) && text.charAt(i) != ';') {
            i++;
        }
        return i;
    }

    private int skipSpaces(int from) {
        int i = from;
        while (i < text.length() && Characters.isBlank(text.charAt(i)) && !isLineBreak(text.charAt(i))) {
            i++;
        }
        return i;
    }

    private static boolean isLineBreak(char c) {
        return c == '\n' || c == '\r';
    }
}
