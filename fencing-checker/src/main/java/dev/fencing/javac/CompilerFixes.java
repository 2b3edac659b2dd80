package dev.fencing.javac;

import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.tools.javac.api.MultiTaskListener;
import com.sun.tools.javac.util.Context;
import com.sun.tools.javac.util.JCDiagnostic;
import com.sun.tools.javac.util.Log;
import dev.fencing.rule.Finding;
import dev.fencing.rule.SetUpStep;
import dev.fencing.rule.result.PrintedFixes;
import java.util.Optional;
import java.util.Set;

/** Prints each step of a fix once in a compilation, and the set-up in a note at its end. */
final class CompilerFixes implements TaskListener {

    private final Log log;
    private final PrintedFixes printed = new PrintedFixes();

    private CompilerFixes(Log log) {
        this.log = log;
    }

    static CompilerFixes in(Context context) {
        CompilerFixes fixes = new CompilerFixes(Log.instance(context));
        MultiTaskListener.instance(context).add(fixes);
        return fixes;
    }

    /** javac sees no migrations and no other module, so only a missing runtime shows that the set-up is missing. */
    Optional<String> next(Finding finding, long line, boolean isWholeBuild) {
        boolean lacksSetUp = isWholeBuild && finding.fix().setUp().contains(SetUpStep.RUNTIME);
        return printed.next(
                lacksSetUp ? finding : finding.advising(finding.fix().needing(Set.of())), line);
    }

    @Override
    public void finished(TaskEvent event) {
        if (event.getKind() == TaskEvent.Kind.COMPILATION) {
            printed.setUp()
                    .ifPresent(steps -> log.mandatoryNote(
                            null, new JCDiagnostic.Note("compiler", "proc.messager", "Fencing: " + steps)));
        }
    }
}
