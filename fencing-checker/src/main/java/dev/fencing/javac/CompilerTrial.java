package dev.fencing.javac;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Severity;
import dev.fencing.java.JavaChecker;
import dev.fencing.java.JavaProgram;
import dev.fencing.java.claims.AssumptionTrial;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.file.Suppressions;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.allowance.ExplainedFinding;
import dev.fencing.sqlrules.result.RootCauses;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;

/** Runs the {@link AssumptionTrial} of a compilation at its first error. */
final class CompilerTrial {
    private final JavaChecker checker;
    private final JavaProgram checked;
    private final Declarations tables;
    private final BiFunction<SourceFile, List<Finding>, List<Finding>> open;
    private final Function<Finding, Severity> severities;
    private final Consumer<String> notes;
    private @Nullable Function<Finding, ExplainedFinding> trial;

    /** {@code open} selects the findings of a file that javac will report, if their rules are on. */
    CompilerTrial(
            JavaChecker checker,
            JavaProgram checked,
            Declarations tables,
            BiFunction<SourceFile, List<Finding>, List<Finding>> open,
            Function<Finding, Severity> severities,
            Consumer<String> notes) {
        this.notes = notes;
        this.open = open;
        this.severities = severities;
        this.checker = checker;
        this.checked = checked;
        this.tables = tables;
    }

    ExplainedFinding explain(Finding finding) {
        if (trial == null) {
            trial = run();
        }
        return trial.apply(finding);
    }

    private Function<Finding, ExplainedFinding> run() {
        JavaProgram module = checked.assumingAll();
        ProgramIndex index = module.index();

        JavaChecker assuming = new JavaChecker(module, tables, LocalDate.now(ZoneId.systemDefault()), false);
        ToIntBiFunction<String, Integer> lines = (path, offset) -> index.files().stream()
                .filter(file -> file.path().equals(path))
                .mapToInt(file ->
                        (int) file.text().substring(0, offset + 1).lines().count())
                .sum();
        List<Finding> all = findings(checker, index);
        Optional<List<Member>> atFault = AssumptionTrial.membersAtFault(checked.index(), all);
        Supplier<List<Finding>> check = () -> {
            atFault.ifPresent(members -> assuming.limitTo(checker.focusOn(members)));
            return findings(assuming, index);
        };
        Optional<AssumptionTrial> compared = AssumptionTrial.run(index, all, check, lines);
        if (compared.isEmpty()) {
            notes.accept(AssumptionTrial.STOPPED);
        }
        List<Finding> reported = index.files().stream()
                .filter(file -> !file.text().isEmpty())
                .flatMap(file -> open
                        .apply(
                                file,
                                Suppressions.in(file).apply(checker.check(file)).findings())
                        .stream())
                .toList();
        RootCauses causes = new RootCauses(reported, severities, each -> lines.applyAsInt(each.path(), each.start()));
        // javac may stop before it reaches the file of the cause, so no finding can be left to it.
        return finding -> {
            ExplainedFinding own = compared.map(each -> each.explain(finding))
                    .orElseGet(() -> new ExplainedFinding(finding, List.of()));
            Finding shown = causes.of(finding)
                    .map(cause -> causes.referringTo(own.finding(), cause))
                    .orElseGet(() -> causes.alone(own.finding()));
            return new ExplainedFinding(shown, own.offers());
        };
    }

    private static List<Finding> findings(JavaChecker checker, ProgramIndex index) {
        return index.files().stream()
                .filter(file -> !file.text().isEmpty())
                .flatMap(file -> checker.check(file).findings().stream())
                .toList();
    }
}
