package dev.fencing.input;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Region;
import dev.fencing.input.format.StatementText;
import dev.fencing.input.format.TextFile;
import dev.fencing.input.mybatis.MapperTemplates;
import dev.fencing.input.script.JavaScriptFiles;
import dev.fencing.sql.PrefixedPattern;
import dev.fencing.sqlrules.check.UnreadPart;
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

    private static final Set<String> BUILD_WRAPPERS = Set.of("mvnw.cmd", "mvnw.bat", "mvnw.ps1", "gradlew.bat");

    private static final Pattern COMPRESSED_SQL = Pattern.compile("(?i).*\\.sql\\.(?:gz|zip|bz2|xz|zst)");
    private static final PrefixedPattern CLIENT = new PrefixedPattern(
            "(?i)\\b(?:psql|mysql|mariadb|sqlcmd|sqlplus)(?:\\.exe)?[ \\t]++[-$%<]"
                    + "|\\b(?:knex|sequelize|typeorm|prisma)\\b|(?:require\\(|from )['\"](?:pg|mysql2?|mssql)\\b",
            "psql", "mysql", "mariadb", "sql", "knex", "sequelize", "typeorm", "prisma", "require", "from");

    /**
     * Matches a call such as {@code repository.save(order)}, which writes through an ORM or query builder without an
     * SQL string.
     */
    private static final Pattern LIBRARY_WRITE =
            Pattern.compile("\\.(?:save|persist|merge|remove|delete|update|insert|upsert)\\w*+\\s*+[({](?!\\s*+[\"'])");

    private static final Pattern LIBRARY =
            Pattern.compile("Repository|Dao\\b|EntityManager|\\b(?:persistence|hibernate|jooq|exposed|slick|gorm)\\b");

    private static final String REMEDY = "If it runs SQL, move that to a .sql file. If not, exclude it from the check.";

    private UnsupportedFiles() {}

    /** Whether a file is a script in a language that is not analysed, such as PowerShell or JavaScript. */
    static boolean isScript(Path path) {
        String extension = TextFile.extension(String.valueOf(path.getFileName()));
        return SCRIPT_LANGUAGES.contains(extension) || JavaScriptFiles.hasExtension(extension);
    }

    /**
     * Records a file in an unsupported format: as unread if it may write to the database, and otherwise as excluded.
     *
     * @param inNamedLocation whether the user or a migration tool's configuration names its folder
     */
    static void record(Path path, boolean inNamedLocation, boolean namedAsMigration, InputLedger ledger) {
        String name = String.valueOf(path.getFileName());
        if (COMPRESSED_SQL.matcher(name).matches()) {
            ledger.unopened(path, UnreadPart.Kind.EXECUTED, "Compressed SQL is not analysed.", "Unpack it.");
        } else if (FileKind.runsNoSql(path)) {
            ledger.exclude(ledger.path(path), "documentation, data or a binary file");
        } else {
            ledger.load(path).ifPresent(file -> {
                if (MapperTemplates.isOne(file)) {
                    MapperTemplates.record(file, ledger);
                } else if (!namedAsMigration && JavaScriptFiles.isForBrowser(file)) {
                    record(file, UnreadPart.Kind.INERT, JavaScriptFiles.code(file), ledger);
                } else if (isScript(path) && (namedAsMigration || usesDatabase(file, inNamedLocation))) {
                    record(file, UnreadPart.Kind.EXECUTED, file.text(), ledger);
                } else {
                    boolean isJavaScript = JavaScriptFiles.hasExtension(file.extension());
                    record(
                            file,
                            UnreadPart.Kind.UNKNOWN,
                            isJavaScript ? JavaScriptFiles.code(file) : file.text(),
                            ledger);
                }
            });
        }
    }

    private static void record(TextFile file, UnreadPart.Kind kind, String content, InputLedger ledger) {
        if (kind == UnreadPart.Kind.EXECUTED || StatementText.mayWrite(content)) {
            ledger.unread(Region.of(file).unread(kind, content, "This type of file is not analysed.", REMEDY));
        } else {
            ledger.excludeWithoutWrite(file.path());
            ledger.release(file);
        }
    }

    /**
     * A script in a folder that is named for checking is assumed to use the database, unless it is JavaScript, which is
     * mostly front-end code, or belongs to the build.
     */
    private static boolean usesDatabase(TextFile file, boolean inNamedLocation) {
        return (inNamedLocation && !JavaScriptFiles.hasExtension(file.extension()) && !isBuildScript(file.file()))
                || CLIENT.occursIn(file.text());
    }

    /** Whether a script starts a build tool, or is next to a build file. */
    private static boolean isBuildScript(Path path) {
        return BUILD_WRAPPERS.contains(String.valueOf(path.getFileName()))
                || Stream.of("pom.xml", "build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts")
                        .anyMatch(name -> Files.exists(path.resolveSibling(name)));
    }

    /**
     * Records a Kotlin, Groovy, Scala or Clojure file as partly unread, because only its string literals are analysed.
     */
    static void recordCode(TextFile file, InputLedger ledger) {
        boolean writes = LIBRARY.matcher(file.text()).find()
                && LIBRARY_WRITE.matcher(file.text()).find();
        ledger.unread(Region.of(file)
                .unread(
                        writes ? UnreadPart.Kind.EXECUTED : UnreadPart.Kind.UNKNOWN,
                        "",
                        "Only the SQL strings in this file are analysed, not its calls to persistence libraries.",
                        "Move writes to protected tables to Java."));
    }
}
