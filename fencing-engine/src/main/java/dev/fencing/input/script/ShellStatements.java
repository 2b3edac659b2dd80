package dev.fencing.input.script;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Region;
import dev.fencing.input.format.DialectChoice;
import dev.fencing.input.format.LineComments;
import dev.fencing.input.format.StatementText;
import dev.fencing.input.format.TextFile;
import dev.fencing.input.format.YamlValues;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sqlrules.check.UnreadPart;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the SQL that a shell script passes to a database client, even through nested shells, as in {@code ssh db "psql
 * -c '…'"}.
 */
public record ShellStatements(TextFile file, InputLedger ledger, DialectChoice dialects) {

    private static final int MAX_DEPTH = 4;

    /** Matches the start of a line that is a shell command and cannot be SQL. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?m)^[ \\t]*+(?:#!|set [-+]\\w|(?:export|echo|cd|exec|psql|mysql|mariadb|sqlplus|sqlcmd) |if \\[|fi$|done$)");

    /**
     * Returns the SQL statements in a shell script. Each is preceded by the comments above its shell command, which may
     * hold a {@code fencing:allow}.
     */
    public static List<SqlSource> ofScript(TextFile file, InputLedger ledger, DialectChoice dialects) {
        ShellStatements reader = new ShellStatements(file, ledger, dialects);
        return reader.sources(reader.statementsInCommands(SqlText.of(file.text()), SqlText.of(""), 0));
    }

    /** Returns the statements in a deployment YAML file, whose values may be SQL or shell commands. */
    public static List<SqlSource> ofDeployment(TextFile file, InputLedger ledger, DialectChoice dialects) {
        ShellStatements reader = new ShellStatements(file, ledger, dialects);
        return reader.sources(YamlValues.of(file.text(), (error, from) -> ledger.unparsed(file, from, error)).stream()
                .flatMap(text -> reader.statements(text, YamlValues.comments(file.text(), text), 0)));
    }

    private List<SqlSource> sources(Stream<SqlText> statements) {
        return statements
                .map(text -> new SqlSource(file.path(), text, dialects.of(file.path(), text)))
                .toList();
    }

    private Stream<SqlText> statements(SqlText text, SqlText comments, int level) {
        boolean commands = COMMAND.matcher(text.text()).find();
        return !commands && StatementText.isScript(text, dialects, file.path())
                ? Stream.of(SqlText.concat(comments, text))
                : statementsInCommands(text, comments, level + 1);
    }

    private Stream<SqlText> statementsInCommands(SqlText script, SqlText above, int level) {
        if (!StatementText.mayWrite(script.text())) {
            return Stream.empty();
        }
        ShellWords.Parsed parsed =
                level > MAX_DEPTH ? new ShellWords.Parsed(List.of(), 0) : ShellWords.of(script.text());
        if (parsed.end() < script.length()) {
            ledger.unread(new Region(
                            file,
                            script.sourceOffset(parsed.end()),
                            script.sourceOffset(script.length()),
                            SqlText.concat(Region.of(file).comments(), above))
                    .unread(
                            UnreadPart.Kind.UNKNOWN,
                            script.text().substring(parsed.end()),
                            "This command has more than " + MAX_DEPTH + " levels of quoting or " + ShellWords.MAX_DEPTH
                                    + " of subshells, or a here document without an end.",
                            "Move the SQL to a .sql file."));
        }
        return parsed.words().stream().flatMap(word -> {
            SqlText comments = SqlText.concat(
                    above,
                    LineComments.before(script.text(), word.command(), "#").within(script));
            return statements(word.text().within(script), comments, level);
        });
    }
}
