package dev.fencing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.fixtures.cases.Javac;
import dev.fencing.fixtures.compatibility.Release;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A stored baseline of a project with a compiled library still accepts its findings. */
@Tag("slow")
final class StoredStatementsBaselineTest {

    @ParameterizedTest
    @EnumSource(names = {"SEVENTH", "EIGHTH", "NINTH", "TENTH"})
    void aBaselineOfStoredStatementsAndUnexplainedCallsStillAcceptsThem(Release release, @TempDir Path folder)
            throws IOException {
        release.copy("indirect", folder);
        Javac.withoutChecks(folder.resolve("classes"), List.of(folder.resolve("library/Database.java")));
        String[] check =
                "check --tables=ledger:-:TRANSACTION --class-path=classes --fail-on=warning src".split(" ", -1);
        StringWriter output = new StringWriter();
        Terminal terminal = new Terminal(new PrintWriter(output, true), new PrintWriter(output, true));

        assertThat(Main.run(folder, terminal, check)).as("%s", output).isZero();

        Files.delete(folder.resolve("fencing-baseline.json"));
        assertThat(Main.run(folder, terminal, check)).isOne();
        assertThat(output.toString()).contains("3 errors");
    }
}
