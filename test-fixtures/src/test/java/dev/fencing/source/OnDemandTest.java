package dev.fencing.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.code.JavaChecker;
import dev.fencing.code.Module;
import dev.fencing.code.Outside;
import dev.fencing.code.TableDeclarations;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.fixtures.cases.Corpus;
import dev.fencing.fixtures.cases.JavaCase;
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
    void labelledCases() {
        for (JavaCase each : Corpus.java()) {
            assertSame(
                    each.files().stream()
                            .map(file -> new JavaFile(file.name(), file.text()))
                            .toList(),
                    TableOptions.parse(each.option("Tables"), each.option("ClaimTables")));
        }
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

    private static void assertSame(List<JavaFile> sources, Declarations options) {
        SourceParser parser = new SourceParser(OptionalInt.empty());
        List<SourceFile> files = sources.stream()
                .map(parser::parse)
                .flatMap(
                        each -> each instanceof SourceParser.Parsed.Read read ? Stream.of(read.file()) : Stream.empty())
                .toList();
        Module module = Module.of(files, Outside.unknown());
        JavaChecker checker =
                new JavaChecker(module, options.and(TableDeclarations.in(module)), LocalDate.of(2026, 1, 1), true);
        for (SourceFile file : files) {
            assertThat(checker.check(file)).as(file.path()).isEqualTo(checker.checkEveryMember(file));
        }
    }
}
