package dev.fencing.finding;

/** What an application needs for its first {@code @FencedJob}, in the order of the steps. */
public enum SetUpStep {
    RUNTIME("Add the dependency dev.fencing:fencing-runtime-core."),
    LEASE_TABLE("For the lease table, run mvn fencing:migration, or without migrations set"
            + " fencing.runtime.create-lease-table=true."),
    /** Without {@code requestsMayWrite}, the goal would also add guards, which refuse unprepared writers. */
    LEASE_TABLE_WITHOUT_GUARDS("For the lease table, run mvn fencing:migration -Dfencing.guardMode=none, or without"
            + " migrations set fencing.runtime.create-lease-table=true.");

    private final String text;

    SetUpStep(String text) {
        this.text = text;
    }

    /** Whether a later way to get the lease table also does this step. */
    public boolean isCoveredBy(SetUpStep other) {
        return compareTo(LEASE_TABLE) >= 0 && compareTo(other) < 0;
    }

    public String text() {
        return text;
    }
}
