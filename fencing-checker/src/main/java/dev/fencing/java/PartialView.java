package dev.fencing.java;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Finding;
import dev.fencing.java.claims.ClaimsOutOfView;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import java.util.List;
import java.util.Optional;

/**
 * Decides what javac leaves to the plugin in a build with several modules. That does not accept the code, because the
 * plugin reads all modules and decides it again.
 */
public record PartialView(Declarations tables, ClaimsOutOfView claims) {

    /** Whether a body, a mapper file or a caller that javac cannot read may show the code to be correct. */
    public boolean mayRefute(Finding finding, SourceFile file) {
        return mayBeOfRequests(finding)
                || finding.faultKind() == FaultKind.UNCLEAR_INJECTION
                || claims.mayRefute(finding, file);
    }

    /** A method without a caller in this module may be one that only the handlers of a later module call. */
    private boolean mayBeOfRequests(Finding finding) {
        List<CallPaths.Entry> entries =
                finding.evidence().paths().map(CallPaths::entries).orElse(List.of());
        Optional<FencedTable> table = finding.table().map(Names::table).flatMap(tables::fenced);
        return table.filter(FencedTable::requestsMayWrite).isPresent()
                && !entries.isEmpty()
                && entries.stream().allMatch(each -> each.uncalled() && each.origin() != CallPaths.Origin.JOB);
    }
}
