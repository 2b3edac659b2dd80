package dev.fencing.database.guards;

/** The error messages of a table's guards. */
final class GuardMessage {

    static final String SET_VARIABLE = "SET @fencing_non_job = 1";

    /** How the messages of the two fences begin in every release. {@link ScriptedGuard} tells them apart by this. */
    static final String OF_PREDICATE = "Fenced out: an update of ";

    static final String OF_TRANSACTION = "Fenced out: a write to ";

    private final GuardedTable table;
    private final String advice;

    /** @param declaration the statement with which a session declares itself as a non-job writer */
    GuardMessage(GuardedTable table, GuardVersion version, String declaration) {
        this.table = table;
        this.advice = table.isFenced() ? advice(version, declaration) : "";
    }

    String of(RowEvent event) {
        return of(event, Integer.MAX_VALUE);
    }

    /** If the message would be longer, the problem is shortened, so that the statement can still be copied. */
    String of(RowEvent event, int maxLength) {
        String problem = problem(event);
        return problem.substring(0, Math.min(problem.length(), maxLength - advice.length())) + advice;
    }

    /** Installed guards are verified by their text, so a released version must keep its wording. */
    private static String advice(GuardVersion version, String declaration) {
        return switch (version) {
            case CURRENT -> ". For manual edits only: " + declaration;
            case WITH_REPAIR_ADVICE -> ". To repair: " + declaration;
            case WITHOUT_REPAIR_ADVICE, ENFORCING, OBSERVING, JOBS_ONLY -> "";
        };
    }

    private String problem(RowEvent event) {
        if (event == RowEvent.DELETE && table.order() != GuardedTable.Order.TRANSACTION) {
            return delete();
        }
        return switch (table.order()) {
            case STRICT -> OF_PREDICATE + table.name() + " must store a newer " + table.epoch();
            case REENTRANT -> OF_PREDICATE + table.name() + " must store the " + table.epoch() + " of its claim";
            case TRANSACTION ->
                OF_TRANSACTION + table.name() + " needs a fenced transaction"
                        + (advice.isEmpty() ? ", a presented epoch or NonJobWrite" : "");
            case COUNTER ->
                "Fenced out: " + table.epoch() + " of " + table.name() + " counts claims and never goes back";
        };
    }

    private String delete() {
        return "Fenced out: a delete from " + table.name() + " must present an epoch newer than the row";
    }

    String truncate() {
        return "Fenced out: " + table.name() + " is fenced and cannot be truncated";
    }
}
