package dev.fencing.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.code.JavaChecker;
import dev.fencing.code.Module;
import dev.fencing.code.Outside;
import dev.fencing.code.TableDeclarations;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.fixtures.cases.Corpus;
import dev.fencing.fixtures.cases.JavaCase;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Evaluating members on demand finds the same as evaluating all of them. */
final class OnDemandTest {

    @Test
    @Tag("slow")
    void labelledCases() {
        for (JavaCase each : Corpus.java()) {
            assertSame(
                    each.files().stream()
                            .map(file -> new JavaFile(file.name(), file.text()))
                            .toList(),
                    TableOptions.parse(each.option("Tables"), each.option("ClaimTables")));
        }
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

    @Tag("audits")
    @ParameterizedTest
    @ValueSource(strings = {"flowable-engine", "flowable-job-service", "jobrunr", "quartz", "spring-batch"})
    void auditedCode(String name) throws IOException {
        List<JavaFile> files = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(Path.of(System.getProperty("fencing.audits", "target/audits"), name))) {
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
        Module module = Module.of(files, Outside.unknown());
        return new JavaChecker(module, options.and(TableDeclarations.in(module)), LocalDate.of(2026, 1, 1), true);
    }
}
