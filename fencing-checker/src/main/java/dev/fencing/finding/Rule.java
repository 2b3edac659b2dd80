package dev.fencing.finding;

/** The rules. Their ids are the same in javac, Maven, SARIF and the docs. */
public enum Rule {
    UnfencedWrite(
            Severity.ERROR,
            "A fenced table is written outside a permitted method, or by a statement that cannot be fenced"),
    MissingEpochPredicate(Severity.ERROR, "The condition of a write does not prove that the row's epoch is older"),
    EpochNotAdvanced(Severity.ERROR, "A write does not store the claim's epoch"),
    EpochNotFromClaim(Severity.ERROR, "The epoch does not come from the claim"),
    UnverifiableWrite(Severity.ERROR, "Code may write a protected table in a way that cannot be checked"),
    UnverifiableSql(Severity.ERROR, "The SQL to be executed cannot be determined"),
    UnparsableSql(Severity.ERROR, "A statement that may write a fenced table cannot be parsed"),
    FencedResultIgnored(Severity.ERROR, "The result of a fenced write or an acknowledgement is ignored"),
    FencedOutSwallowed(Severity.ERROR, "The worker retries or continues after being fenced out"),
    UnfencedClaim(Severity.ERROR, "A claim does not increment the epoch, or does not require the job to be free"),
    UnfencedAcknowledgement(Severity.ERROR, "A write to a claimed job does not compare the claim's epoch"),
    UnfencedInsert(Severity.ERROR, "A worker's insert or upsert does not check its claim under a lock"),
    EpochReset(Severity.ERROR, "Stored epochs and the claim counter are not reset together"),
    EpochColumnChanged(
            Severity.ERROR, "An epoch column, or a fenced table, is dropped, renamed, narrowed or made nullable"),
    EpochColumnMissing(Severity.ERROR, "The migrations never add the epoch column to a fenced table or claim table"),
    EpochColumnNullable(Severity.ERROR, "A row whose epoch is NULL can never be written again"),
    IndirectWrite(Severity.ERROR, "A cascade, trigger or rule writes a fenced table without the predicate"),
    MutableFencedEntity(Severity.ERROR, "A JPA mapping is incompatible with its table's fence"),
    InvalidAllowance(Severity.ERROR, "An allowance has no reason, or is expired, misspelt or misplaced"),
    UnusedAllowance(Severity.WARNING, "An allowance suppresses no finding"),
    UnmediatedEffect(Severity.OFF, "An external side effect has no idempotency key or precondition"),
    UnreadInput(Severity.WARNING, "A file, or a part of one, may write and was not analysed"),
    UnverifiableEpoch(Severity.ERROR, "The origin of a bound epoch cannot be determined"),
    UnlockedRead(Severity.ERROR, "A fenced write stores a value from a read that did not lock the row"),
    BrokenGuard(Severity.ERROR, "A guard is missing, disabled or changed, in a live database or by a migration"),
    NonTransactionalTable(Severity.ERROR, "A declared table in a live database has an engine that cannot roll back"),
    JobInTransaction(Severity.ERROR, "A job starts inside another transaction, and therefore throws"),
    UnproxiedJob(Severity.ERROR, "A @FencedJob method runs without its proxy, and therefore without its lease"),
    MergedTransactions(Severity.WARNING, "A @FencedJob method merges a loop of transactions into one"),
    UnknownEntryPoint(Severity.ERROR, "A fenced table is written from an entry point that may be a job"),
    RefusedWrite(Severity.ERROR, "The guards will refuse a write in your code, a migration, a script or seed data"),
    UnverifiableMigration(Severity.WARNING, "A write counts as old, but its migration may have been added later"),
    InvalidJob(Severity.ERROR, "A @FencedJob declaration stops the application at startup"),
    LostWork(Severity.ERROR, "A @FencedJob method can drop a call or a message whose work nobody does"),
    WorkAfterRejection(
            Severity.ERROR, "The worker notices that a write was rejected, and repeats it or goes on to other writes"),
    PartlyRejectedWrite(Severity.ERROR, "The count of a write to a list of keys is compared only with zero"),
    EpochCounterReset(Severity.ERROR, "The shared counter that epochs come from is restarted, set back or dropped"),
    IncomparableEpochs(Severity.ERROR, "A table is written with epochs of different counters"),
    RevivedJob(Severity.WARNING, "An expired lease makes a finished job run again"),
    RepeatedKey(Severity.ERROR, "Two jobs of a claim table can have the same key"),
    IneffectiveDeclaration(Severity.ERROR, "An annotation does not protect the table that its code uses"),
    UnverifiableDatabase(Severity.ERROR, "A job may write a fenced table in another database than that of its lease");

    /** The command that prints a documentation page. Append the page's name. */
    public static final String EXPLAIN = "mvn fencing:explain -Dpage=";

    private final Severity severity;
    private final String summary;

    Rule(Severity severity, String summary) {
        this.severity = severity;
        this.summary = summary;
    }

    /** Returns the id used in options, suppressions and reports. */
    public String id() {
        return name();
    }

    /** Returns the severity of its most severe findings. See also {@link Finding#defaultSeverity}. */
    public Severity defaultSeverity() {
        return severity;
    }

    /** Whether only its {@link FaultKind#SEVERE} findings are errors, and the others warnings. */
    public boolean hasWarnings() {
        return switch (this) {
            case JobInTransaction,
                    LostWork,
                    MutableFencedEntity,
                    UnknownEntryPoint,
                    UnlockedRead,
                    UnproxiedJob,
                    UnverifiableDatabase,
                    UnverifiableEpoch,
                    UnverifiableSql -> true;
            default -> false;
        };
    }

    /**
     * Whether its finding rejects a statement outright. After any other finding, even an error, the statement's checks
     * go on, so that accepting that finding hides no worse one.
     */
    public boolean rejectsStatement() {
        return switch (this) {
            case UnfencedWrite,
                    MissingEpochPredicate,
                    EpochNotAdvanced,
                    EpochNotFromClaim,
                    UnverifiableWrite,
                    UnparsableSql,
                    FencedResultIgnored,
                    FencedOutSwallowed,
                    UnfencedClaim,
                    UnfencedAcknowledgement,
                    EpochReset,
                    EpochColumnChanged,
                    EpochColumnMissing,
                    IndirectWrite,
                    InvalidAllowance -> true;
            default -> false;
        };
    }

    /** Describes the problem in one sentence, without a full stop. */
    public String summary() {
        return summary;
    }
}
