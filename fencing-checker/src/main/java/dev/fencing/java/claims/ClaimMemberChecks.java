package dev.fencing.java.claims;

import dev.fencing.finding.Rule;
import dev.fencing.java.claims.methods.ClaimMethodCheck;
import dev.fencing.java.claims.results.KnownWork;
import dev.fencing.java.claims.results.LastAcknowledgements;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;

/** Checks the claim methods of one file, and tells the other checks which of their findings a claim makes needless. */
public final class ClaimMemberChecks {

    /** Tells which results need no test, because nothing depends on them. */
    public static final class LastResults {

        private final LastAcknowledgements last;
        private final KnownWork work;

        private LastResults(LastAcknowledgements last, KnownWork work) {
            this.last = last;
            this.work = work;
        }

        /** Whether the result of the call at a position, or of the statement of a mapper's method, may be dropped. */
        public boolean mayBeDropped(MethodState body, Span at) {
            return last.isAt(body, at);
        }

        /** Whether the user assumes that no work depends on the result at a position. */
        public boolean isWorkAssumedAbsent(Rule rule, SourceFile file, Span at) {
            return work.isAssumedAbsent(rule, file, at);
        }

        /** Records the loops over the rows of one ticket as separate jobs, and returns whether there is a new one. */
        public boolean findBatches(MethodState body) {
            return last.findBatches(body);
        }
    }

    private final ClaimMethodCheck claimMethods;
    private final KnownWork work;

    ClaimMemberChecks(ClaimMethodCheck claimMethods, KnownWork work) {
        this.claimMethods = claimMethods;
        this.work = work;
    }

    public void check(MethodState body, FileFindings findings) {
        claimMethods.check(body, findings);
    }

    /** Whether a value is the epoch that an implementation in memory hands out. Its finding stands for that value. */
    public boolean isIssuedInMemory(SourceFile file, Span value) {
        return claimMethods.isIssuedInMemory(file, value);
    }

    public LastResults lastResults() {
        return new LastResults(claimMethods.lastAcknowledgements(), work);
    }
}
