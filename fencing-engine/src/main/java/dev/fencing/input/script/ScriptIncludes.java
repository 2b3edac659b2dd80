package dev.fencing.input.script;

import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.Glob;
import dev.fencing.input.file.IncludedFiles;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Location;
import dev.fencing.input.file.Region;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.format.TextFile;
import dev.fencing.sql.SqlFiles;
import dev.fencing.sql.SqlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Follows the commands that run another SQL file: {@code \i} and {@code \ir} of psql, {@code @}, {@code @@} and
 * {@code START} of SQL*Plus, {@code SOURCE} of mysql, {@code :r} of sqlcmd, {@code .read} of sqlite3, {@code RUNSCRIPT
 * FROM} of H2, and {@code psql -f} and the like in a shell script.
 */
public final class ScriptIncludes {

    private static final Pattern COMMAND = Pattern.compile(
            "(?i)[ \\t]*+(?:(?<sure>\\\\(?:ir?|include(?:_relative)?|\\.)|:r|\\.read|runscript[ \\t]++from)[ \\t]++|@@?+[ \\t]*+|(?:start|source)[ \\t]++)"
                    + "(?<path>'[^'\\r\\n]*+'|\"[^\"\\r\\n]*+\"|[^\\s'\";]++)");

    private static final Pattern CLIENT = Pattern.compile(
            "(?m)#[^\\n]*+|\\b(?:psql|mysql|mariadb|sqlcmd|sqlplus|sqlite3)\\s(?:[^\\n|;&\"']|\"[^\"\\n]{0,400}+\"|'[^'\\n]{0,400}+'|(?<=\\\\)\\n){0,400}?"
                    + "(?:-f|--file=?|-i|(?<!<)<|@)[ \\t]*+[\"']?(?<path>[^\\s;<>|]{1,300}\\.sql\\b|(?<!@)\\$\\{?\\w++}?)");

    private static final Pattern SQL_FILE = Pattern.compile("[^\\s;<>|=\"']{1,300}+(?<=\\.sql)");

    private final InputLedger ledger;
    private final IncludedFiles resolver;

    public ScriptIncludes(InputLedger ledger) {
        this.ledger = ledger;
        this.resolver = new IncludedFiles(ledger, List.of());
    }

    /**
     * Returns the files that an SQL script includes with commands such as psql's {@code \i}. An included file that
     * cannot be found is recorded as unread.
     */
    public List<Path> inSql(TextFile file, SqlText sql) {
        List<Path> found = new ArrayList<>();
        Matcher command = COMMAND.matcher(sql.text());
        // Matching only at the start of each line is much faster than Matcher.find() over the whole text.
        for (int line = 0; line < sql.length(); line = nextLine(sql.text(), line)) {
            if (!mayBeCommand(sql.text(), line)
                    || !command.region(line, sql.length()).lookingAt()) {
                continue;
            }
            String path = command.group("path").replaceAll("^['\"]|['\"]$", "");
            boolean isCertain = command.group("sure") != null;
            // A line that starts with @, START or SOURCE may be ordinary SQL, such as a variable or START TRANSACTION.
            // It counts as an include only if its argument looks like a path.
            if (isCertain || path.indexOf('.') > 0 || path.contains("/")) {
                Optional<Path> target = find(file, path).or(() -> find(file, path + ".sql"));
                target.ifPresent(found::add);
                if (target.isEmpty() && (isCertain || SqlFiles.hasSqlExtension(path))) {
                    ledger.unread(Region.line(file, sql.sourceOffset(command.start()), "--")
                            .missing("The script " + path));
                }
            }
        }
        return found;
    }

    /** Whether a line starts with a character that can start a {@link #COMMAND}. */
    private static boolean mayBeCommand(String text, int line) {
        int at = line;
        while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) {
            at++;
        }
        return at < text.length() && "\\:.@rRsS".indexOf(text.charAt(at)) >= 0;
    }

    private static int nextLine(String text, int from) {
        int at = from;
        while (at < text.length()) {
            char c = text.charAt(at++);
            if (c == '\n' || c == '\r') {
                break;
            }
        }
        return at;
    }

    /**
     * Returns the SQL files that a shell script passes to a database client, as in {@code psql -f load.sql}. A file
     * that cannot be found is recorded as unread.
     */
    public List<Path> inShell(TextFile file) {
        List<Path> found = new ArrayList<>();
        List<String> named = SQL_FILE.matcher(file.text())
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
        Matcher command = CLIENT.matcher(file.text());
        while (command.find()) {
            String path = command.group("path");
            if (path == null) {
                continue;
            }
            // If the argument is a variable, as in psql -f "$FILE", assume it may be any .sql file that the script
            // mentions.
            List<String> names = path.endsWith(".sql") ? List.of(path) : named;
            List<Path> targets = names.stream()
                    .flatMap(name -> matching(file, name).stream())
                    .toList();
            found.addAll(targets);
            if (targets.isEmpty()) {
                ledger.unread(Region.line(file, command.start(), "#").missing("The script " + path));
            }
        }
        return found;
    }

    /**
     * Returns the files that a path in a shell script refers to. A leading variable such as {@code $DIR/} is ignored,
     * and the file name may contain the wildcard {@code *}.
     */
    private List<Path> matching(TextFile from, String written) {
        String path = written.replaceFirst("^.*\\$[^/]*/", "");
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (name.contains("*")) {
            Glob glob = new Glob(name);
            return resolver.near(from, path.substring(0, path.length() - name.length())).stream()
                    .flatMap(folder -> FileTree.of(new Location(folder, true), ledger).stream()
                            .filter(file -> glob.matches(ReportPath.of(folder, file))))
                    .toList();
        }
        // If the path does not exist, it may be a path inside a container, so look for project files of the same name.
        return find(from, path)
                .map(List::of)
                .orElseGet(() -> ledger.analysedFiles().stream()
                        .filter(known -> known.name().equals(name))
                        .map(TextFile::file)
                        .toList());
    }

    private Optional<Path> find(TextFile from, String path) {
        return resolver.near(from, path).filter(Files::isRegularFile);
    }
}
