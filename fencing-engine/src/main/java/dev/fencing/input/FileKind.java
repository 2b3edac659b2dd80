package dev.fencing.input;

import static java.util.Map.entry;

import dev.fencing.input.format.StatementText;
import dev.fencing.input.format.TextFile;
import dev.fencing.input.liquibase.FormattedSql;
import dev.fencing.sql.SqlFiles;
import dev.fencing.sql.Verbs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The format of a file, determined from its name and the start of its text. */
enum FileKind {
    JAVA,

    /** A Liquibase changelog: XML, YAML, JSON or formatted SQL. */
    CHANGELOG,
    /** A Flyway migration or a plain script. */
    SQL,
    /** A shell script, which may pass SQL to a database client such as psql. */
    SHELL,
    /** YAML that runs programs: Kubernetes, Compose or a CI workflow. */
    DEPLOYMENT,
    /** A MyBatis or iBATIS mapper. */
    MAPPER,
    /** A JPA or Hibernate XML mapping. It maps classes to tables, and may hold SQL that the ORM runs. */
    MAPPING,
    /**
     * A properties, YAML, JSON, XML or StringTemplate file that may hold SQL in its values, such as
     * {@code stock.reset=UPDATE stock …}. A program looks such SQL up by its key.
     */
    VALUES,
    /** A Python, Ruby or Perl script. Only its string literals are analysed. */
    SCRIPT_CODE,
    /** Kotlin, Groovy, Scala or Clojure code. Only its string literals are analysed. */
    JVM_CODE,
    /** A file that runs no SQL. */
    OTHER;

    private static final Map<String, FileKind> CODE_EXTENSIONS = Map.ofEntries(
            entry("java", JAVA),
            entry("kt", JVM_CODE),
            entry("kts", JVM_CODE),
            entry("groovy", JVM_CODE),
            entry("scala", JVM_CODE),
            entry("clj", JVM_CODE),
            entry("py", SCRIPT_CODE),
            entry("rb", SCRIPT_CODE),
            entry("pl", SCRIPT_CODE),
            entry("sh", SHELL),
            entry("bash", SHELL),
            entry("ksh", SHELL),
            entry("zsh", SHELL),
            entry("mk", SHELL),
            entry("makefile", SHELL),
            entry("dockerfile", SHELL));

    /** The extensions of documentation, translations, data and backup files, which may quote SQL but never run it. */
    private static final Set<String> NON_EXECUTABLE_EXTENSIONS = Set.of("""
    md txt adoc rst html htm css map csv tsv lock log svg pdf puml iml po pot xlf xliff bak orig disabled
    xsd sarif license readme notice changelog""".split("\\s"));

    private static final Pattern SHEBANG =
            Pattern.compile("#![^\\n]*?\\b(?:((?:ba|k|z|da|a)?sh)|python[\\d.]*|ruby|perl)\\b");
    private static final Pattern STARTS_WITH_SQL = Pattern.compile("(?i)\\s*+(?:--|(?:"
            + Verbs.STANDARD_WRITES.and("CREATE", "ALTER", "BEGIN").alternatives() + ")\\b)");
    private static final int HEAD_BYTES = 4_096;

    private static final Set<String> DATA_EXTENSIONS = Set.of("xml", "yaml", "yml", "json", "properties", "stg");

    private static final Pattern ROOT_ELEMENT = Pattern.compile("<([A-Za-z_][A-Za-z0-9_.:-]*)");
    private static final Pattern CHANGELOG_KEY =
            Pattern.compile("(?m)(?:^|[{,])[ \\t]*+[\"']?databaseChangeLog[\"']?\\s*+:");
    private static final Pattern DEPLOYMENT_KEY = Pattern.compile(
            "(?m)^(?:apiVersion|- hosts|[ \\t-]*+(?:script|run|command|args|entrypoint|shell))[ \\t]*+:");

    /** Whether a file is in a format that can be analysed, judging by its name or its {@code #!} line. */
    static boolean isSupported(Path file) {
        String name = String.valueOf(file.getFileName());
        String extension = extension(name);
        return CODE_EXTENSIONS.containsKey(extension)
                || SqlFiles.hasSqlExtension(name)
                || DATA_EXTENSIONS.contains(extension)
                || (!NON_EXECUTABLE_EXTENSIONS.contains(extension)
                        && SHEBANG.matcher(head(file).orElse("")).lookingAt());
    }

    /**
     * Whether a file in an unsupported format is known to run no SQL, for example because it is documentation or a
     * binary file.
     */
    static boolean runsNoSql(Path file) {
        if (extension(String.valueOf(file.getFileName())).equals("txt")) {
            // A .txt file counts as a script only if it starts with SQL. A document may quote SQL, but rarely starts
            // with it.
            return head(file)
                    .filter(head -> !STARTS_WITH_SQL.matcher(head).lookingAt())
                    .isPresent();
        }
        // A zero byte marks a binary file, unless the file starts with a UTF-16 byte order mark.
        return NON_EXECUTABLE_EXTENSIONS.contains(extension(String.valueOf(file.getFileName())))
                || !Files.exists(file)
                || head(file)
                        .filter(head -> head.indexOf('\0') >= 0 && !head.startsWith("ÿþ") && !head.startsWith("þÿ"))
                        .isPresent();
    }

    /**
     * Returns the start of a file, or empty if it cannot be read. The error is reported later, when the file is loaded.
     */
    private static Optional<String> head(Path file) {
        try (InputStream bytes = Files.newInputStream(file)) {
            return Optional.of(new String(bytes.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the kind of a file. A file in an unknown format is classified as SQL, so callers should pass only
     * supported files, and files that the user or Flyway names as SQL.
     */
    static FileKind of(TextFile file) {
        String extension = extension(file.name());
        FileKind code = CODE_EXTENSIONS.get(extension);
        if (code != null) {
            return code;
        }
        if (DATA_EXTENSIONS.contains(extension)) {
            return dataKind(extension, file.text());
        }
        Matcher shebang = SHEBANG.matcher(file.text());
        if (shebang.lookingAt()) {
            return shebang.group(1) == null ? SCRIPT_CODE : SHELL;
        }
        return FormattedSql.hasHeader(file.text()) ? CHANGELOG : SQL;
    }

    private static FileKind dataKind(String extension, String text) {
        FileKind other = StatementText.mayWrite(text) ? VALUES : OTHER;
        if (!extension.equals("xml")) {
            boolean isDeployment = extension.startsWith("y")
                    && other != OTHER
                    && DEPLOYMENT_KEY.matcher(text).find();
            boolean isChangelog =
                    text.contains("ChangeLog") && CHANGELOG_KEY.matcher(text).find();
            return isChangelog ? CHANGELOG : isDeployment ? DEPLOYMENT : other;
        }
        return rootElement(text)
                .map(root -> switch (root) {
                    case "mapper", "sqlMap" -> MAPPER;
                    case "entity-mappings", "hibernate-mapping" -> MAPPING;
                    case "databaseChangeLog" -> CHANGELOG;
                    default -> other;
                })
                .orElse(other);
    }

    /**
     * Returns the local name of an XML file's root element, skipping comments, processing instructions and the DOCTYPE.
     */
    private static Optional<String> rootElement(String text) {
        int at = 0;
        while (true) {
            int open = text.indexOf('<', at);
            if (open < 0) {
                return Optional.empty();
            }
            if (text.startsWith("<!--", open)) {
                at = after(text, "-->", open + 4);
            } else if (text.startsWith("<?", open)) {
                at = after(text, "?>", open + 2);
            } else if (text.startsWith("<!", open)) {
                int close = after(text, ">", open);
                int subset = text.substring(open, close).indexOf('[');
                at = subset >= 0 ? after(text, ">", after(text, "]", open + subset)) : close;
            } else {
                Matcher name = ROOT_ELEMENT.matcher(text).region(open, text.length());
                if (name.lookingAt()) {
                    return Optional.of(name.group(1).substring(name.group(1).indexOf(':') + 1));
                }
                at = open + 1;
            }
        }
    }

    private static int after(String text, String mark, int from) {
        int found = text.indexOf(mark, from);
        return found < 0 ? text.length() : found + mark.length();
    }

    private static String extension(String fileName) {
        return fileName.startsWith("Dockerfile.") ? "dockerfile" : TextFile.extension(fileName);
    }
}
