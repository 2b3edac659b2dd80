package dev.fencing.input;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Region;
import dev.fencing.input.format.StatementText;
import dev.fencing.input.format.TextFile;
import dev.fencing.rule.check.UnreadPart;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Handles files whose format cannot be analysed, or only in part. Each is recorded as unread if it may write to the
 * database, and otherwise as excluded.
 */
final class UnsupportedFiles {

    private static final Set<String> SCRIPT_LANGUAGES = Set.of("ps1", "bat", "cmd", "php", "lua", "vbs");

    /**
     * The extensions of JavaScript and TypeScript. Most such files are front-end code, so unlike other scripts they are
     * not assumed to access the database just because they are in a scanned folder.
     */
    private static final Set<String> JAVASCRIPT = Set.of("js", "mjs", "cjs", "ts");

    private static final Pattern COMPRESSED_SQL = Pattern.compile("(?i).*\\.sql\\.(?:gz|zip|bz2|xz|zst)");
    private static final Pattern CLIENT =
            Pattern.compile("(?i)\\b(?:psql|mysql|mariadb|sqlcmd|sqlplus)(?:\\.exe)?[ \\t]++[-$%<]"
                    + "|\\b(?:knex|sequelize|typeorm|prisma)\\b|(?:require\\(|from )['\"](?:pg|mysql2?|mssql)\\b");

    /**
     * Matches a call such as {@code repository.save(order)}, which writes through an ORM or query builder without an
     * SQL string.
     */
    private static final Pattern LIBRARY_WRITE =
            Pattern.compile("\\.(?:save|persist|merge|remove|delete|update|insert|upsert)\\w*+\\s*+[({](?!\\s*+[\"'])");

    private static final Pattern LIBRARY =
            Pattern.compile("Repository|Dao\\b|EntityManager|\\b(?:persistence|hibernate|jooq|exposed|slick|gorm)\\b");

    private static final String REMEDY =
            "Move its SQL to a .sql file, or review it and add a comment at its top: fencing:allow-file <table> because <reason>";

    private UnsupportedFiles() {}

    /** Whether a file is a script in a language that is not analysed, such as PowerShell or JavaScript. */
    static boolean isScript(Path path) {
        String extension = TextFile.extension(String.valueOf(path.getFileName()));
        return SCRIPT_LANGUAGES.contains(extension) || JAVASCRIPT.contains(extension);
    }

    /**
     * Records a file in an unsupported format: as unread if it may write to the database, and otherwise as excluded.
     *
     * @param inNamedLocation whether the user or a migration tool's configuration names its folder
     */
    static void record(Path path, boolean inNamedLocation, boolean namedAsMigration, InputLedger ledger) {
        String name = String.valueOf(path.getFileName());
        if (COMPRESSED_SQL.matcher(name).matches()) {
            ledger.unopened(
                    path,
                    UnreadPart.Kind.EXECUTED,
                    "Compressed SQL is not analysed.",
                    "Unpack it, or review it and add it to the baseline.");
        } else if (FileKind.runsNoSql(path)) {
            ledger.exclude(ledger.path(path), "documentation, data or a binary file");
        } else {
            ledger.load(path).ifPresent(file -> {
                boolean isExecuted = isScript(path)
                        && ((inNamedLocation && !JAVASCRIPT.contains(file.extension()) && !isBuildScript(path))
                                || namedAsMigration
                                || CLIENT.matcher(file.chars()).find());
                if (isExecuted || StatementText.mayWrite(file.chars())) {
                    ledger.unread(Region.of(file)
                            .unread(
                                    isExecuted ? UnreadPart.Kind.EXECUTED : UnreadPart.Kind.UNKNOWN,
                                    "This type of file is not analysed.",
                                    REMEDY));
                } else {
                    ledger.exclude(file.path(), "contains no write verb");
                    ledger.release(file);
                }
            });
        }
    }

    /**
     * Whether a script is next to a build file, as {@code mvnw.cmd} is. Such a script is not assumed to run SQL just
     * because its folder is scanned.
     */
    private static boolean isBuildScript(Path path) {
        return Stream.of("pom.xml", "build.gradle", "build.gradle.kts")
                .anyMatch(name -> Files.exists(path.resolveSibling(name)));
    }

    /**
     * Records a Kotlin, Groovy, Scala or Clojure file as partly unread, because only its string literals are analysed.
     */
    static void recordCode(TextFile file, InputLedger ledger) {
        boolean writes = LIBRARY.matcher(file.chars()).find()
                && LIBRARY_WRITE.matcher(file.chars()).find();
        ledger.unread(
                Region.of(file)
                        .unread(
                                writes ? UnreadPart.Kind.EXECUTED : UnreadPart.Kind.UNKNOWN,
                                "",
                                "Only the SQL strings in this file are analysed, not its calls to persistence libraries.",
                                "Move writes to protected tables to Java, or review the file and add a comment at its top: fencing:allow-file <table> because <reason>"));
    }
}
