package dev.fencing.javac;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.BaseErrorProneJavaCompiler;
import com.google.errorprone.scanner.ScannerSupplier;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.sql.tables.TableIndex;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.Processor;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler.CompilationTask;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One run of javac, {@link Compilation}. */
final class CompilationTest {

    private static final String INVENTORY = "-XepOpt:Fencing:Tables=inventory:writer_epoch";

    private static final String DECLARES = """
            import dev.fencing.annotations.FencedTable;
            @FencedTable("inventory")
            class Stock {}
            """;

    private static final String WRITES = """
            class Writes {
              String sql = "UPDATE inventory SET quantity = 0";
            }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"CamelCaseToUnderscoresNamingStrategy", "PhysicalNamingStrategyStandardImpl"})
    void anEntityIsProtectedUnderEveryNameAndReportedUnderTheConfiguredOne(String strategy) throws IOException {
        Files.writeString(
                folder.resolve("application.properties"),
                "spring.jpa.hibernate.naming.physical-strategy=org.hibernate.boot.model.naming." + strategy);
        Source entity = new Source("UserWallet", """
                @interface Entity {}
                @Entity @dev.fencing.annotations.FencedTable
                class UserWallet {}
                class Writes {
                  String snake = "DELETE FROM user_wallet";
                  String plain = "DELETE FROM UserWallet";
                }
                """);

        assertThat(errors(List.of(), List.of(), entity))
                .hasSize(2)
                .allMatch(error -> error.contains(strategy.startsWith("Camel") ? " user_wallet" : " userwallet"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mybatis-plus.global-config.db-config.table-prefix=t_",
                "mybatis-plus:\n  global-config:\n    db-config:\n      id-type: auto\n\n      tablePrefix: 't_'\nquartz:\n  table-prefix: q_"
            })
    void thePrefixOfMyBatisPlusIsRead(String settings) throws IOException {
        assertPrefixIsRead(settings.contains("=") ? "application.properties" : "application.yml", settings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"config/application.properties", "application-live.properties"})
    void thePrefixIsReadWhereverBootReadsIt(String file) throws IOException {
        Files.createDirectories(folder.resolve("config"));
        assertPrefixIsRead(file, "mybatis-plus.global-config.db-config.table-prefix=t_");
    }

    private void assertPrefixIsRead(String file, String settings) throws IOException {
        Files.writeString(folder.resolve(file), settings);
        Source entity = new Source("Coupon", """
                @dev.fencing.annotations.FencedTable
                class Coupon {}
                class Writes {
                  String prefixed = "DELETE FROM t_coupon";
                  String other = "DELETE FROM q_coupon";
                }
                """);

        assertThat(errors(List.of(), List.of(), entity))
                .singleElement()
                .asString()
                .contains(" t_coupon");
    }

    @Test
    void withoutTheRuntimeTheSetUpComesOnceAtTheEnd() {
        Source jobs = new Source("Jobs", """
                @interface Scheduled {}
                class Jobs {
                  java.sql.Statement sql;
                  @Scheduled public void one() throws Exception { sql.executeUpdate("DELETE FROM bin"); }
                  @Scheduled public void other() throws Exception { sql.executeUpdate("DELETE FROM bin"); }
                }
                """);

        assertThat(diagnostics(List.of("-XepOpt:Fencing:Tables=bin:-:TRANSACTION"), List.of(), jobs))
                .map(each -> each.getMessage(Locale.ROOT))
                .satisfiesExactly(
                        one -> assertThat(one).contains("Annotate Jobs.one").doesNotContain("fencing-runtime-core"),
                        other -> assertThat(other).contains("Annotate Jobs.other"),
                        note -> assertThat(note).contains("fencing-runtime-core", "mvn fencing:migration"));
    }

    @Test
    void aFileThatCannotBeCheckedFailsTheCompilationWithOneSentence() {
        assertThat(errors(List.of(INVENTORY), List.of(), new Vanishing()))
                .singleElement()
                .asString()
                .matches("Fencing: .*A\\.java:3 could not be checked for writes to fenced tables, because .*gone.*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Fencing:Table=inventory", "Fencing:tables=inventory", "fencing:ClaimTable=jobs"})
    void anOptionThatIsMisspeltFailsTheCompilationWithOneSentence(String option) {
        assertThat(errors(List.of("-XepOpt:" + option), List.of(), new Source("A", "class A {}")))
                .containsExactly(
                        "Fencing: There is no option -XepOpt:" + option.replaceAll("=.*", "")
                                + ". Use Fencing:Tables, Fencing:ClaimTables, Fencing:Dialect, Fencing:Baseline, Fencing:Root or Fencing:CheckTests.");
    }

    @Test
    void aDriverOnTheClassPathDecidesTheDialect() throws IOException {
        Source quoted = executing("SELECT 1 # first; DELETE FROM inventory");

        assertThat(errors(List.of(INVENTORY, "-cp", jar("mysql-connector-j-9.0")), List.of(), quoted))
                .isEmpty();
        assertThat(errors(List.of(INVENTORY, "-cp", jar("postgresql-42.7")), List.of(), quoted))
                .hasSize(1);
    }

    /** The production driver is usually in runtime scope, even if H2 is not. */
    @ParameterizedTest
    @ValueSource(strings = {"library-1.0", "h2-2.3"})
    void anErrorThatDependsOnAnUnknownDatabaseIsLeftToThePlugin(String library) throws IOException {
        List<String> options = List.of(INVENTORY, "-cp", jar(library));

        assertThat(errors(options, List.of(), updating("--reserved = 0,\\n", "", "epoch")))
                .isEmpty();
        assertThat(errors(options, List.of(), updating("", "# the main store\\n", "epoch")))
                .isEmpty();
        assertThat(errors(options, List.of(), executing("SELECT 1 # first; DELETE FROM inventory")))
                .isEmpty();
    }

    @Test
    void aWriteThatIsWrongOnEveryDatabaseStaysAnError() {
        for (Source wrong : List.of(
                updating("--reserved = 0,\\n", "OR sku = 'b'", "epoch"),
                updating("--reserved = 0,\\n", "", "7"),
                updating("", "# it's the main store\\n", "7"),
                executing("UPDATE inventory SET name = 'men\\\\'s'"),
                executing("DELETE FROM inventory # all of it"))) {
            assertThat(errors(List.of(INVENTORY), List.of(), wrong)).isNotEmpty();
        }
    }

    @Test
    void theOptionLetsJavacDecideAnAmbiguousWrite() {
        Source source = updating("", "# AND quantity > 0", "epoch");

        assertThat(errors(List.of(INVENTORY, "-XepOpt:Fencing:Dialect=mysql"), List.of(), source))
                .hasSize(1);
    }

    private static Source executing(String sql) {
        return new Source("A", """
                class A {
                  void run(java.sql.Statement sql) throws Exception {
                    sql.execute("%s");
                  }
                }
                """.formatted(sql));
    }

    private static Source updating(String inSet, String inWhere, String bound) {
        return new Source("A", """
                import dev.fencing.annotations.*;
                class A {
                  @FencedWrite("inventory")
                  int run(java.sql.Connection connection, @FencingEpoch long epoch) throws Exception {
                    var update = connection.prepareStatement(
                        "UPDATE inventory SET quantity = 0, %s writer_epoch = ? WHERE sku = 'a' %s AND writer_epoch < ?");
                    update.setLong(1, epoch);
                    update.setLong(2, %s);
                    return update.executeUpdate();
                  }
                }
                """.formatted(inSet, inWhere, bound));
    }

    /** Returns a class path with the annotations and an empty jar. */
    private String jar(String name) throws IOException {
        Path jar = folder.resolve(name + ".jar");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        return jar
                + File.pathSeparator
                + FencedWrite.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .getPath();
    }

    @Test
    void anUnknownDialectFailsTheCompilation() {
        assertThat(errors(List.of("-XepOpt:Fencing:Dialect=postgres"), List.of(), new Source("A", "class A {}")))
                .singleElement()
                .asString()
                .startsWith("Fencing: The option -XepOpt:Fencing:Dialect is invalid. Unknown dialect 'postgres'")
                .contains("postgresql");
    }

    @Test
    void aTableThatIsMisspeltFailsTheCompilationWithOneSentence() {
        assertThat(errors(
                        List.of("-XepOpt:Fencing:Tables=inventory:writer_epoch:STRIKT"),
                        List.of(),
                        new Source("A", "class A {}")))
                .singleElement()
                .asString()
                .matches("Fencing: The option tables is invalid at .*STRIKT.*");
    }

    @Test
    void whatAnotherProcessorGeneratesIsCheckedAsWell() {
        assertThat(errors(
                        List.of(),
                        List.of(new Generating()),
                        new Source("Stock", DECLARES),
                        new Source("Writes", WRITES)))
                .hasSize(2)
                .allSatisfy(each -> assertThat(each).startsWith("[UnfencedWrite]"));
    }

    @Test
    void withoutProcessorsTheSameIsFound() {
        assertThat(errors(
                        List.of("-proc:none"), List.of(), new Source("Stock", DECLARES), new Source("Writes", WRITES)))
                .singleElement()
                .asString()
                .startsWith("[UnfencedWrite]");
    }

    @Test
    void whatAJarDeclaresIsProtected() throws IOException {
        assertThat(errors(List.of(), List.of(), new Source("Stock", DECLARES))).isEmpty();
        Path index = folder.resolve(TableIndex.PATH);
        Path jar = folder.resolve("tables.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry(TableIndex.PATH));
            Files.copy(index, out);
        }
        Files.delete(index);

        String classPath = System.getProperty("java.class.path") + File.pathSeparator + jar;
        assertThat(errors(List.of("-classpath", classPath), List.of(), new Source("Writes", WRITES)))
                .singleElement()
                .asString()
                .startsWith("[UnfencedWrite]");
    }

    @Test
    @Tag("long")
    void aLargeMethodIsRead() {
        List<String> methods =
                new ArrayList<>(List.of("class A {\n  int rows;\n  int run(String sql) { return 0; }\n"));
        // A method of javac ends at 64 kB of code; what never becomes code may be longer.
        methods.add("  void all() {\n    if (false) {\n");
        methods.add("      rows += run(\"DELETE FROM other\");\n".repeat(20_000));
        methods.add("      rows += run(\"DELETE FROM inventory\");\n    }\n  }\n}\n");

        assertWriteIsFound(String.join("", methods));
    }

    @Test
    void aLongConcatenationIsRead() {
        String sum = "\"DELETE FROM inventory WHERE sku IN (\"" + " + sku + \",\"".repeat(5_000) + " + \"0)\"";

        assertWriteIsFound("class A {\n  String all(String sku) {\n    return " + sum + ";\n  }\n}\n");
    }

    /** On a stack on which javac itself can read it. */
    private void assertWriteIsFound(String text) {
        List<String> found = new ArrayList<>();
        Thread compiler = new Thread(
                null,
                () -> found.addAll(errors(List.of(INVENTORY), List.of(), new Source("A", text))),
                "javac",
                512L * 1024 * 1024);

        compiler.start();
        try {
            compiler.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }

        assertThat(found).singleElement().asString().startsWith("[UnfencedWrite]");
    }

    /** Compiles files into the folder, and gives the errors. */
    private List<String> errors(List<String> more, List<Processor> processors, JavaFileObject... files) {
        return diagnostics(more, processors, files).stream()
                .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
                .map(each -> each.getMessage(Locale.ROOT))
                .toList();
    }

    private List<Diagnostic<? extends JavaFileObject>> diagnostics(
            List<String> more, List<Processor> processors, JavaFileObject... files) {
        List<String> options = new ArrayList<>(
                List.of("-XDcompilePolicy=simple", "--should-stop=ifError=FLOW", "-d", folder.toString()));
        options.addAll(more);
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        CompilationTask task = new BaseErrorProneJavaCompiler(ScannerSupplier.fromBugCheckerClasses(
                        UnfencedWrite.class, UnparsableSql.class, MissingEpochPredicate.class, EpochNotFromClaim.class))
                .getTask(new StringWriter(), null, diagnostics, options, List.of(), List.of(files));
        if (!more.contains("-proc:none")) {
            task.setProcessors(processors);
        }
        boolean compiled = task.call();
        assertThat(compiled)
                .isEqualTo(diagnostics.getDiagnostics().stream()
                        .noneMatch(each -> each.getKind() == Diagnostic.Kind.ERROR));
        return diagnostics.getDiagnostics();
    }

    /** A file that is held in memory. */
    private static class Source extends SimpleJavaFileObject {

        private final String text;

        Source(String type, String text) {
            super(URI.create("string:///" + type + ".java"), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) throws IOException {
            return text;
        }
    }

    /** A file that javac and Error Prone have read, and that is gone when the check wants to read it. */
    private static final class Vanishing extends Source {

        private boolean read;

        Vanishing() {
            super("A", "\n\nclass A {}\n");
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) throws IOException {
            if (ignoreEncodingErrors && read) {
                throw new IOException("gone");
            }
            read |= ignoreEncodingErrors;
            return super.getCharContent(ignoreEncodingErrors);
        }
    }

    /** Another tool on the processor path, which writes a class that writes. */
    private static final class Generating extends AbstractProcessor {

        private boolean done;

        @Override
        public Set<String> getSupportedAnnotationTypes() {
            return Set.of("*");
        }

        @Override
        public SourceVersion getSupportedSourceVersion() {
            return SourceVersion.latest();
        }

        @Override
        public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
            if (!done) {
                done = true;
                try (Writer writer =
                        processingEnv.getFiler().createSourceFile("Made").openWriter()) {
                    writer.write("class Made { String sql = \"DELETE FROM inventory\"; }");
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            return false;
        }
    }
}
