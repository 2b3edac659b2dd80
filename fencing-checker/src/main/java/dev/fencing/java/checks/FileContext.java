package dev.fencing.java.checks;

import dev.fencing.java.checks.entities.JobFence;
import dev.fencing.java.checks.sql.FencedTransactionSql;
import dev.fencing.java.checks.sql.NonJobWriters;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.reporting.file.FileWrites;
import dev.fencing.java.syntax.tree.SourceFile;

/** What the checks of one file share: the results so far, and the transactions and jobs that fence its code. */
record FileContext(
        SourceFile file,
        FileFindings findings,
        FileWrites writes,
        FencedTransactionSql transactions,
        NonJobWriters nonJobWriters,
        JobFence jobFence) {

    static FileContext of(ProgramContext program, SourceFile file) {
        ProgramIndex module = program.module();
        FileWrites writes = new FileWrites(program.orm(), file);
        return new FileContext(
                file,
                new FileFindings(module, file, program.declarations(), program.today()),
                writes,
                new FencedTransactionSql(module, file),
                new NonJobWriters(module),
                new JobFence(program.orm(), writes));
    }
}
