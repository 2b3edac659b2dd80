package dev.fencing.finding;

import java.util.List;
import java.util.stream.Stream;

/**
 * Links a finding to those that follow from it, or from which it follows. It only decides how findings are shown, and
 * never whether a build fails.
 *
 * <p>A worker that compares no epoch has no claim check. So its writes are unproved too, and so is a cancel that relies
 * on that check. All three findings go once the comparison is added.
 *
 * @param breaks what the check could not establish because of this finding
 * @param needs what its own proof lacks, with the most likely cause first
 */
public record Causality(List<Prerequisite> breaks, List<Prerequisite> needs) {

    public static final Causality NONE = new Causality(List.of(), List.of());

    /** What a proof can rely on. */
    public enum Kind {
        /** The held statuses of a table are declared, or a particular one is. */
        STATUSES,
        /** A method that claims is marked so. */
        CLAIM,
        /** A method is given the epoch of a claim. */
        EPOCH,
        /** A query locks its jobs. */
        LOCK,
        /** A comparison in Java stops every stale worker. */
        COMPARISON,
        /** The marks that a fix names are present. */
        MARKS,
        /** A method may change a job's entity. One fix mends all its changes. */
        CHANGES,
        /** A method checks the claim. */
        CHECK,
        /** A method acts on the result of its claim check. */
        TEST,
        /** The statements of a table's worker are correct. */
        WORKER,
        /** All statements of a table are known. */
        STATEMENTS,
        /** The proofs in a file reach their end. */
        PROOFS;

        public Prerequisite of(String subject) {
            return new Prerequisite(this, subject);
        }
    }

    /**
     * One such thing. Its subject is the name of a table, method or file, or else the declarations that a fix changes.
     */
    public record Prerequisite(Kind kind, String subject) {}

    /** Returns what the Java analysis has found, or else what the SQL alone shows. */
    public static Causality of(Finding finding) {
        if (!finding.evidence().causality().equals(NONE)) {
            return finding.evidence().causality();
        }
        String table = finding.table().orElse("");
        Stream<Prerequisite> held =
                finding.fix().subject().stream().map(status -> Kind.STATUSES.of(table + "=" + status));
        if (finding.fixKind() == FixKind.DECLARE_STATUS) {
            return NONE.breaking(Stream.of(Kind.STATUSES.of(table))).breaking(held);
        } else if (finding.fixKind() == FixKind.MEND_WORKER) {
            return NONE.needing(Stream.of(Kind.STATUSES.of(table), Kind.WORKER.of(table)));
        } else if (finding.fixKind() == FixKind.MEND_OTHERS) {
            // SQL that was not read has no table.
            return NONE.needing(Stream.of(
                    Kind.STATUSES.of(table), Kind.WORKER.of(table), Kind.STATEMENTS.of(table), Kind.STATEMENTS.of("")));
        }
        return switch (finding.rule()) {
            case UnfencedClaim, UnfencedAcknowledgement ->
                NONE.breaking(Stream.of(Kind.STATEMENTS.of(table))).needing(held);
            case UnverifiableSql, UnverifiableWrite, UnparsableSql, UnreadInput ->
                NONE.breaking(Stream.of(Kind.STATEMENTS.of(table)));
            default -> NONE;
        };
    }

    public Causality breaking(Stream<Prerequisite> more) {
        return new Causality(Stream.concat(breaks.stream(), more).toList(), needs);
    }

    public Causality needing(Stream<Prerequisite> more) {
        return new Causality(breaks, Stream.concat(needs.stream(), more).toList());
    }

    /** Adds what several findings lack alike. The first of them then stands for the others. */
    public Causality sharing(List<Prerequisite> common) {
        return breaking(common.stream()).needing(common.stream());
    }
}
