package dev.fencing.javac;

import dev.fencing.code.JavaChecker;
import dev.fencing.code.Module;
import dev.fencing.code.checks.assumed.Trial;
import dev.fencing.code.checks.file.Suppressions;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Severity;
import dev.fencing.rule.allowance.Explained;
import dev.fencing.rule.result.RootCauses;
import dev.fencing.table.Declarations;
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

/** Runs the {@link Trial} of a compilation at its first error. */
final class CompilerTrial {
    private final JavaChecker checker;
    private final Module checked;
    private final Declarations tables;
    private final BiFunction<SourceFile, List<Finding>, List<Finding>> open;
    private final Function<Finding, Severity> severities;
    private final Consumer<String> notes;
    private @Nullable Function<Finding, Explained> trial;

    /** {@code open} selects the findings of a file that javac will report, if their rules are on. */
    CompilerTrial(
            JavaChecker checker,
            Module checked,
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

    Explained explain(Finding finding) {
        if (trial == null) {
            trial = run();
        }
        return trial.apply(finding);
    }

    private Function<Finding, Explained> run() {
        Module module = checked.assumingAll();
        ProgramIndex index = module.index();

        JavaChecker assuming = new JavaChecker(module, tables, LocalDate.now(ZoneId.systemDefault()), false);
        ToIntBiFunction<String, Integer> lines = (path, offset) -> index.files().stream()
                .filter(file -> file.path().equals(path))
                .mapToInt(file ->
                        (int) file.text().substring(0, offset + 1).lines().count())
                .sum();
        List<Finding> all = findings(checker, index);
        Optional<List<Member>> atFault = Trial.membersAtFault(checked.index(), all);
        Supplier<List<Finding>> check = () -> {
            atFault.ifPresent(members -> assuming.limitTo(checker.focusOn(members)));
            return findings(assuming, index);
        };
        Optional<Trial> compared = Trial.run(index, all, check, lines);
        if (compared.isEmpty()) {
            notes.accept(Trial.STOPPED);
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
            Explained own =
                    compared.map(each -> each.explain(finding)).orElseGet(() -> new Explained(finding, List.of()));
            Finding shown = causes.of(finding)
                    .map(cause -> causes.referringTo(own.finding(), cause))
                    .orElseGet(() -> causes.alone(own.finding()));
            return new Explained(shown, own.offers());
        };
    }

    private static List<Finding> findings(JavaChecker checker, ProgramIndex index) {
        return index.files().stream()
                .filter(file -> !file.text().isEmpty())
                .flatMap(file -> checker.check(file).findings().stream())
                .toList();
    }
}
