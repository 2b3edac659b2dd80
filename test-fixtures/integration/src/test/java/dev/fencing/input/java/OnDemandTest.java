package dev.fencing.input.java;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.fixtures.cases.Corpus;
import dev.fencing.fixtures.cases.JavaCase;
import dev.fencing.fixtures.corpus.CodeBase;
import dev.fencing.fixtures.corpus.Downloads;
import dev.fencing.java.JavaChecker;
import dev.fencing.java.JavaProgram;
import dev.fencing.java.program.declarations.TableDeclarations;
import dev.fencing.java.program.resolve.ClasspathLookup;
import dev.fencing.java.syntax.tree.DeferredStatements;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Evaluating members on demand finds the same as evaluating all of them. */
@Tag("slow")
final class OnDemandTest {

    @Test
    void aSampleOfTheCases() {
        List<JavaCase> cases = new ArrayList<>(Corpus.java());
        Collections.shuffle(cases, new Random(Long.getLong("fencing.seed", 1)));

        assertThat(cases.subList(0, 30)).anyMatch(OnDemandTest::hasClaimTable).allSatisfy(OnDemandTest::assertSame);
    }

    @Test
    @Tag("long")
    void everyLabelledCase() {
        assertThat(Corpus.java()).hasSizeGreaterThan(200).allSatisfy(OnDemandTest::assertSame);
    }

    @Test
    void assumptionsAreJudgedEitherWay() {
        List<JavaFile> files = List.of(new JavaFile("Job.java", """
            import dev.fencing.annotations.*;
            class Job { @FencingAssumption(premises = Premise.SAME_JOB, reason = "one job") void run() {} }
            """));

        assertThat(assertSame(files, TableOptions.parse("goods", "")))
                .extracting(Finding::rule)
                .containsExactly(Rule.UnusedAllowance);
    }

    /** Only some members of these files are evaluated, and the write needs others than the one with the sink. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "class Job { JdbcTemplate jdbc; private void a(String s) { jdbc.update(s); }"
                        + " private void b(String s) { a(s); } void run(String s) { b(s); } }",
                "class Job { private String sql; void set() { sql = \"DELETE FROM goods\"; }"
                        + " void run(Library library) { library.take(sql); } }",
                "class Job { @Doc(\"Update goods\") void a() {} void run(JdbcTemplate j, String s) { j.update(s); } }",
                "@jakarta.persistence.Entity class Job { void run(JdbcTemplate j, String s) { j.update(s); } }"
            })
    void writesInFilesThatArePartlyEvaluated(String type) {
        List<JavaFile> files =
                List.of(new JavaFile("Job.java", "import org.springframework.jdbc.core.JdbcTemplate; " + type));

        assertThat(assertSame(files, TableOptions.parse("goods", ""))).isNotEmpty();
    }

    /** Nothing but the type of the receiver, or of the argument, shows that these calls write. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "repo.save(stock);",
                "this.repo.save(stock);",
                "holder.repo().save(stock);",
                "holder.all.get(0).save(stock);",
                "((Repo) other).save(stock);",
                "(other == null ? repo : holder.repo()).save(stock);",
                "var r = holder.repo(); r.save(stock);",
                "for (Repo r : holder.all) r.save(stock);",
                "holder.all.forEach(r -> r.save(stock));",
                "if (other instanceof Repo r) r.save(stock);",
                "{ Repo r = repo; r.save(stock); } { String r = null; }",
                "{ String repo = null; } repo.save(stock);",
                "new Runnable() { public void run() { repo.save(stock); } }.run();",
                "getEntityManager().remove(stock);",
                "inherited.deleteFrom(Tables.GOODS).execute();",
                "inherited.delete(QStock.stock).execute();"
            })
    void writesThatOnlyTypesReveal(String statement) {
        List<JavaFile> files = List.of(
                new JavaFile(
                        "Stock.java",
                        "import jakarta.persistence.*; @Entity @Table(name = \"goods\") class Stock { @Id long id; }"),
                new JavaFile(
                        "Repo.java",
                        "interface Repo extends org.springframework.data.repository.CrudRepository<Stock, Long> {}"),
                new JavaFile(
                        "Holder.java", "abstract class Holder { java.util.List<Repo> all; abstract Repo repo(); }"),
                new JavaFile(
                        "Job.java",
                        "class Job extends Unknown { Repo repo; void run(Holder holder, Stock stock, Object other) { "
                                + statement + " } }"));

        assertThat(assertSame(files, TableOptions.parse("goods", "")))
                .anyMatch(each -> each.path().equals("Job.java"));
    }

    /** A stack overflow depends on the caller, so it need not happen again when the file itself is checked. */
    @Test
    void aFileThatFailedForAnotherDoesNotPassLater() {
        List<SourceFile> parsed = trees(
                new SourceParser(OptionalInt.empty())
                        .parseAll(
                                List.of(
                                        new JavaFile("Other.java", "class Other {}"),
                                        new JavaFile(
                                                "Store.java",
                                                "class Store { void run(java.sql.Statement s) { s.execute(\"DELETE FROM goods\"); } }"))));
        AtomicBoolean fails = new AtomicBoolean();
        SourceFile store = withDeferredBody(parsed.get(1), () -> {
            if (fails.getAndSet(false)) {
                throw new StackOverflowError();
            }
        });
        JavaChecker checker = checker(List.of(parsed.get(0), store), TableOptions.parse("goods:-:TRANSACTION", ""));
        fails.set(true);

        assertThat(checker.check(parsed.get(0)).findings()).isEmpty();
        assertThat(fails).isFalse();
        assertThatThrownBy(() -> checker.check(store)).hasCauseInstanceOf(StackOverflowError.class);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"flowable-engine", "flowable-job-service", "jobrunr", "quartz", "spring-batch"})
    void auditedCode(String name) throws IOException {
        List<JavaFile> files = new ArrayList<>();
        Path sources = Downloads.sources(CodeBase.ofKind(CodeBase.Kind.AUDIT));
        try (Stream<Path> paths = Files.walk(sources.resolve(name))) {
            for (Path path : paths.filter(each -> each.toString().endsWith(".java"))
                    .sorted()
                    .toList()) {
                files.add(new JavaFile(path.toString(), Files.readString(path)));
            }
        }
        assertThat(files).isNotEmpty();
        assertSame(
                files,
                TableOptions.parse(
                        "act_ru_job:rev_,jobrunr_jobs:version,qrtz_triggers:epoch,batch_job_execution:version", ""));
    }

    /** Copies a file of one method, and runs an action when that method's body is parsed. */
    private static SourceFile withDeferredBody(SourceFile file, Runnable action) {
        TypeDeclaration type = file.types().get(0);
        Method method = type.methods().get(0);
        Statement.Block body = method.body().orElseThrow();
        Statement.Block deferred =
                new Statement.Block(body.span(), new DeferredStatements(file.written(body.span()), () -> {
                    action.run();
                    return body.statements();
                }));
        Method copy = new Method(
                method.span(),
                method.name(),
                List.of(),
                "void",
                List.of(),
                method.parameters(),
                List.of(),
                false,
                List.of(),
                Optional.of(deferred));
        return new SourceFile(
                file.path(),
                file.text(),
                "",
                List.of(),
                List.of(),
                List.of(new TypeDeclaration(
                        type.span(),
                        type.kind(),
                        type.name(),
                        type.qualifiedName(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(copy),
                        List.of(),
                        List.of())));
    }

    private static boolean hasClaimTable(JavaCase labelled) {
        return !labelled.option("ClaimTables").isEmpty()
                || labelled.files().stream().anyMatch(file -> file.text().contains("ClaimTable("));
    }

    private static void assertSame(JavaCase labelled) {
        assertSame(
                labelled.files().stream()
                        .map(file -> new JavaFile(file.name(), file.text()))
                        .toList(),
                TableOptions.parse(labelled.option("Tables"), labelled.option("ClaimTables")));
    }

    /** Returns the findings. */
    private static List<Finding> assertSame(List<JavaFile> sources, Declarations options) {
        SourceParser parser = new SourceParser(OptionalInt.empty());
        List<SourceFile> files = trees(parser.parseOnDemand(sources));
        List<SourceFile> whole = trees(parser.parseAll(sources));
        assertThat(files).hasSameSizeAs(whole);
        JavaChecker checker = checker(files, options);
        JavaChecker reference = checker(whole, options);
        List<Finding> findings = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            SourceFile file = files.get(i);
            CheckResult result = checker.check(file);
            assertThat(result).as(file.path()).isEqualTo(reference.checkEveryMember(whole.get(i)));
            findings.addAll(result.findings());
        }
        return findings;
    }

    private static List<SourceFile> trees(List<SourceParser.Parsed> parsed) {
        return parsed.stream()
                .flatMap(
                        each -> each instanceof SourceParser.Parsed.Read read ? Stream.of(read.file()) : Stream.empty())
                .toList();
    }

    private static JavaChecker checker(List<SourceFile> files, Declarations options) {
        JavaProgram module = JavaProgram.of(files, ClasspathLookup.none());
        return new JavaChecker(
                module, options.and(TableDeclarations.in(module.index())), LocalDate.of(2026, 1, 1), true);
    }
}
