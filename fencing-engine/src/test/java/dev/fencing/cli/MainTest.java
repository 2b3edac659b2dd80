package dev.fencing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.tables.TableIndex;
import dev.fencing.sql.tables.TableOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the commands of the command line, their exit codes and their messages. The built jar itself is tested by the
 * consumer project in test-fixtures.
 */
@Tag("slow")
final class MainTest {

    private static final String CHECK = "check --tables inventory ";
    private static final String UNFENCED = "DELETE FROM inventory;";

    @TempDir
    private Path folder;

    private String errors = "";

    @BeforeEach
    void createFiles() throws IOException {
        write("db/bad.sql", UNFENCED);
        write("db/good.sql", "DELETE FROM inventory WHERE writer_epoch < :epoch;");
        write("notes/README.md", "No SQL here.");
        write("packed/dump.sql.gz", "x");
        write("history/V1__clear.sql", UNFENCED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | --dialect postgresql --fail-on error db/                      | db/bad.sql:1:1: error: [MissingEpochPredicate]
            1 | db/good.sql db/bad.sql db                                     | 2 SQL scripts
            0 | db/good.sql                                                   | 1 fenced
            0 | --fail-on never db                                            | error: [MissingEpochPredicate]
            0 | --severity MissingEpochPredicate:warning db                   | warning: [MissingEpochPredicate]
            1 | --severity MissingEpochPredicate:warning --fail-on warning db | warning: [MissingEpochPredicate]
            0 | --exclude **/bad.sql db                                       | 1 fenced
            1 | --tables shipment db                                          | the PATH arguments
            """)
    void exitsAccordingToTheFindings(int exit, String arguments, String expected) {
        assertThat(run(exit, CHECK + arguments)).contains(expected).doesNotContain("-Dfencing");
        assertThat(errors).isEmpty();
    }

    @Test
    void saysHowToLeaveTestsOut() throws IOException {
        write("app/src/main/java/App.java", "class App {}");
        write(
                "app/src/test/java/Fixture.java",
                "class Fixture { void clear(java.sql.Statement s) { s.execute(\"" + UNFENCED + "\"); } }");
        run(1, CHECK + "app");
        assertThat(errors).contains("'--exclude=**/src/test/**'");
        run(0, CHECK + "--exclude **/src/test/** app");
        assertThat(errors).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                  | No command
            chek db                                             | Unknown command 'chek'
            check --table t db                                  | did you mean --tables
            check db --tables                                   | --tables
            check db                                            | --tables
            baseline db                                         | --tables
            check --tables t                                    | No path
            check --tables t db missing                         | The path 'missing' does not exist
            check --tables t fencing.tables                     | The path 'fencing.tables' does not exist
            check --tables t notes                              | PATH
            check --tables t packed                             | Nothing was checked
            check --tables t --exclude ** db                    | --exclude
            check --tables t --exclude ** history               | --exclude
            baseline --tables t --exclude ** db                 | --exclude
            check --tables t:REENTRANT db                       | epoch column is missing
            check --tables t --html notes db                    | is a folder
            check @nope                                         | argument file
            explain unfencedwrit                                | did you mean UnfencedWrite
            check --tables t:e:LOOSE db                         | --tables
            check --claim-tables a,,b db                        | --claim-tables
            check --tables t --dialect postgres db              | --dialect
            check --tables t --encoding x db                    | --encoding
            check --tables t --fail-on x db                     | --fail-on
            check --tables t --severity x db                    | --severity
            check --tables t --release x db                     | --release
            check --tables t --baseline x db                    | --baseline
            check --tables t --baseline db/bad.sql db           | bad.sql
            check --tables t --class-path x db                  | --class-path
            check --tables t --resources db/bad.sql             | --resources
            check --tables t --sarif db/bad.sql/report.sarif db | report.sarif
            baseline --prune --tables t db                      | --baseline
            explain Nonsense                                    | no rule or topic
            """)
    void badUsageIsOneLineInCommandLineTerms(String arguments, String expected) {
        run(2, arguments);
        assertThat(errors)
                .contains(expected)
                .hasLineCount(1)
                .doesNotContain("-Dfencing", " fencing.", " fencing:", "mvn", "<tables>");
    }

    @Test
    void singleFilesNeedNotMentionEveryTable() {
        assertThat(run(0, CHECK + "--tables shipment db/good.sql")).hasLineCount(1);
    }

    @Test
    void scriptsCheckedInParallelHaveTheFindingsOfSeparateRuns() throws IOException {
        List<String> separate = new ArrayList<>();
        for (int i = 10; i < 30; i++) {
            write(
                    "many/" + i + ".sql",
                    "CREATE VIEW v AS SELECT * FROM " + (i % 2 == 0 ? "inventory" : "other") + ";\nDELETE FROM v;");
            separate.addAll(findings(run(1 - i % 2, CHECK + "many/" + i + ".sql")));
        }
        assertThat(findings(run(1, CHECK + "many"))).hasSize(10).isEqualTo(separate);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\\i ", "\\. ", ":r ", ".read ", "@@", "RUNSCRIPT FROM ", "runscript from ", "START ", "source "
            })
    void followsIncludesFromASingleFile(String include) throws IOException {
        write("db/all.sql", "SELECT 1;\r\n \t" + include + "bad.sql");
        assertThat(run(1, CHECK + "db/all.sql")).contains("db/bad.sql:1:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--sarif", "--html", "--junit"})
    void aReportReplacesAnEarlierReportButNoOtherFile(String option) {
        run(2, CHECK + option + " db/bad.sql db/good.sql");
        assertThat(folder.resolve("db/bad.sql")).hasContent(UNFENCED);
        run(1, CHECK + option + " report db");
        run(0, CHECK + option + " report db/good.sql");
        assertThat(folder.resolve("report")).content().doesNotContain("bad.sql");
    }

    @Test
    void everyCommandWarnsAboutAMisspeltTable() {
        assertThat(run(0, "check --tables inventroy db"))
                .startsWith("warning: ")
                .contains("inventory");
        for (String command : List.of("baseline", "baseline --prune")) {
            run(0, command + " --tables inventroy db");
            assertThat(errors).startsWith("warning: ").contains("inventory");
        }
    }

    @Test
    void readsSingleFilesOfEachFormat() throws IOException {
        write(
                "Stock.java",
                "@dev.fencing.annotations.FencedTable(\"inventory\") class Stock { int f(java.sql.Statement s) { return s.executeUpdate(\"DELETE FROM inventory\"); } }");
        write("M.xml", "<mapper namespace='M'><delete id='d'>DELETE FROM inventory</delete></mapper>");
        write(
                "log.yaml",
                "databaseChangeLog: [changeSet: {id: a, author: b, changes: [delete: {tableName: inventory}]}]");
        assertThat(run(1, "check --release 17 Stock.java M.xml log.yaml"))
                .contains("Stock.java:1:", "M.xml:1:", "log.yaml:1:", "3 errors");
    }

    @Test
    void followsTheConfigurationInResources() throws IOException {
        write("resources/application.properties", "spring.flyway.locations=filesystem:history");
        assertThat(run(1, CHECK + "--resources resources")).contains("history/V1__clear.sql:1:1");
    }

    @Test
    void prunesTheEntriesOfDeletedResources() throws IOException {
        run(0, "baseline --tables inventory --resources db");
        Files.delete(folder.resolve("db/bad.sql"));
        run(0, "baseline --prune --tables inventory --resources db");
        assertThat(folder.resolve("fencing-baseline.json")).content().doesNotContain("bad.sql");
    }

    @Test
    void readsDeclarationsFromTheClassPath() throws IOException {
        write("classes/" + TableIndex.PATH, TableIndex.write(TableOptions.parse("inventory", "")));
        assertThat(run(1, "check --class-path classes db")).contains("db/bad.sql");
    }

    @Test
    void skipsBuildFoldersOnlyBesideAGradleScript() throws IOException {
        write("db/build/copy.sql", UNFENCED);
        assertThat(run(1, CHECK + "db")).contains("copy.sql");
        write("db/build.gradle", "");
        assertThat(run(1, CHECK + "db")).doesNotContain("copy.sql");
    }

    @Test
    void theBaselineAcceptsOnlyOldFindingsAndKeepsOtherPaths() throws IOException {
        run(0, "baseline --tables inventory history");
        run(0, "baseline --tables inventory db");
        run(0, CHECK + "db history");
        assertThat(run(0, CHECK + "db/good.sql")).hasLineCount(1);

        write("db/bad.sql", "TRUNCATE inventory;");
        assertThat(run(1, CHECK + "db")).contains("baseline --prune").doesNotContain("mvn");
        run(0, "baseline --prune --tables inventory db");
        assertThat(folder.resolve("fencing-baseline.json"))
                .content()
                .contains("V1__clear.sql")
                .doesNotContain("bad.sql");
        run(1, CHECK + "db");
    }

    @Test
    void writesOnlyTheRequestedReportsWithCommandLineAdvice() throws IOException {
        Files.write(folder.resolve("db/latin.sql"), new byte[] {'a', (byte) 0xE4, ';'});
        assertThat(run(1, CHECK + "--sarif out/a --html out/b --junit out/c db"))
                .contains("--encoding");
        assertThat(folder.resolve("out").toFile().listFiles())
                .hasSize(3)
                .allSatisfy(file -> assertThat(file).content().contains("MissingEpochPredicate"));
        assertThat(folder.resolve("out/a")).content().contains("--encoding");
        assertThat(folder.resolve("target")).doesNotExist();
    }

    @Test
    void readsArgumentsFromAFile() throws IOException {
        write("fencing.args", "# shared with CI\n--tables inventory\ndb");
        assertThat(run(1, "check @" + folder.resolve("fencing.args"))).contains("db/bad.sql");
    }

    @Test
    void explainsRulesAndEveryOption() {
        assertThat(run(0, "explain")).contains("UnfencedWrite", "gradle");
        assertThat(run(0, "explain unfencedwrite")).startsWith("# UnfencedWrite");
        List<String> options = Pattern.compile("--[a-z-]+")
                .matcher(run(0, "check --help") + run(0, "baseline --help"))
                .results()
                .map(match -> match.group())
                .toList();
        assertThat(run(0, "explain command-line")).contains(options);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCrashIsNeitherCleanNorAFinding(boolean isError) {
        PrintWriter broken = new PrintWriter(Writer.nullWriter()) {
            @Override
            public void println(String line) {
                if (isError) {
                    throw new StackOverflowError();
                }
                throw new IllegalStateException();
            }
        };
        StringWriter err = new StringWriter();
        assertThat(Main.run(
                        folder,
                        new Terminal(broken, new PrintWriter(err)),
                        "check",
                        "--tables=t",
                        "--fail-on=never",
                        "db"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("internal error");
    }

    @ParameterizedTest
    @CsvSource({"0,0", "10,1", "2,2", "1,2", "134,2", "137,2"})
    void aCrashOfTheTunedJvmIsNoFinding(int ofChild, int expected) {
        PrintWriter ignored = new PrintWriter(new StringWriter());

        assertThat(TunedJvm.exitCode(ofChild, new Terminal(ignored, ignored))).isEqualTo(expected);
    }

    @Test
    void eachFindingIsATestCaseWithItsOwnName() throws IOException {
        write("db/bad.sql", UNFENCED + " UPDATE inventory SET n = 0;");

        run(1, CHECK + "--junit junit.xml db");

        assertThat(Files.readString(folder.resolve("junit.xml")))
                .contains(
                        "tests=\"3\" failures=\"2\"",
                        "db/bad.sql MissingEpochPredicate #1\"><failure",
                        "db/bad.sql MissingEpochPredicate #2\"><failure",
                        "db/good.sql\"></testcase>")
                .doesNotContain("</failure><failure");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aBaselineMatchesAnotherLetterCaseOnlyForTheSameFile() throws IOException {
        run(0, "baseline --tables inventory db");
        // The link stands for a file system that ignores case.
        Files.createSymbolicLink(folder.resolve("DB"), folder.resolve("db"));
        write("Db/bad.sql", UNFENCED);

        run(0, CHECK + "DB");
        run(1, CHECK + "Db");
        assertThat(run(0, "baseline --tables inventory DB")).doesNotContain("now holds");
        run(0, CHECK + "db");
    }

    @Test
    void aConfiguredJvmIsNotRestarted() {
        assertThat(TunedJvm.canForward(List.of("-Xmx1g"))).isTrue();
        assertThat(TunedJvm.canForward(List.of("-Dfencing.statistics=steps.tsv")))
                .isTrue();
        assertThat(TunedJvm.canForward(List.of("-Xmx1g", "-XX:+UseSerialGC"))).isFalse();
        assertThat(TunedJvm.canForward(List.of("-javaagent:agent.jar"))).isFalse();
    }

    @Test
    void migrationFollowsTheConfigurationAndTheDriversJars() throws IOException {
        String resources = "src/main/resources/";
        write(resources + "application.properties", "spring.flyway.locations=classpath:sql/{vendor}");
        write(resources + "sql/postgresql/V1__init.sql", "CREATE TABLE account (id INT);");
        for (String jar : List.of("postgresql-42.7.7.jar", "h2-2.3.232.jar")) {
            new JarOutputStream(Files.newOutputStream(folder.resolve(jar)), new Manifest()).close();
        }
        String migration = "migration --tables account:-:TRANSACTION src/main ";

        run(2, migration);
        assertThat(errors).contains("Set --dialect");
        run(2, migration + "--dialect h2 --guard-mode audit");
        assertThat(errors).contains("--guard-mode is 'audit'");

        assertThat(
                        run(
                                0,
                                migration
                                        + "--guard-mode observe --class-path postgresql-42.7.7.jar --test-class-path h2-2.3.232.jar"))
                .contains("sql/postgresql/V2__fencing.sql", "sql/h2/V2__fencing.sql", "--guard-mode=enforce")
                .doesNotContain("-Dfencing");
    }

    @ParameterizedTest
    @CsvSource({
        "src/main/resources/db/migration, src/main",
        "src/main/resources/db/migration, src/main/resources/db",
        "schema/migration, schema",
        "schema, schema"
    })
    void migrationGoesBesideTheExistingOnes(String location, String path) throws IOException {
        write(location + "/V1__init.sql", "CREATE TABLE account (id INT);");

        assertThat(run(0, "migration --tables account:-:TRANSACTION --dialect h2 " + path))
                .contains("Wrote " + location + "/V2__fencing.sql");
    }

    @Test
    void verifyDatabaseNamesTheMissingDriverAndHidesThePassword() {
        run(2, "verify-database --tables inventory --url jdbc:none:db?password=hunter2");

        assertThat(errors)
                .contains("No JDBC driver accepts --url", "--class-path")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s",
                "verify-database --ulr=%s --url jdbc:none:db",
                "verify-database --user --url=%s",
                "verify-database --url jdbc:none:db --url %s",
                "reset-epochs --url jdbc:none:db --gap %s",
                "check --url=%s"
            })
    void aUsageErrorHidesAMisplacedUrl(String arguments) {
        run(2, arguments.formatted("jdbc:none://app:hunter2@db/shop"));

        assertThat(errors).isNotBlank().doesNotContain("hunter2");
    }

    @Test
    void soDoesTheErrorForAPathThatIsAnotherKindOfUrl() {
        run(2, "jobs postgres://app:hunter2@db/shop --url jdbc:none:db");

        assertThat(errors).contains("<URL>").doesNotContain("hunter2");
    }

    private String run(int expectedExit, String arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = Main.run(
                folder,
                new Terminal(new PrintWriter(out), new PrintWriter(err)),
                arguments.isEmpty() ? new String[0] : arguments.split(" "));
        errors = err.toString();
        assertThat(exit).as("%s%s", out, err).isEqualTo(expectedExit);
        return out.toString();
    }

    private static List<String> findings(String output) {
        return output.lines().filter(line -> line.contains(": error: ")).toList();
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text);
    }
}
