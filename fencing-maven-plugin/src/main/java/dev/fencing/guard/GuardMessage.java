package dev.fencing.guard;

/** The error messages of a table's guards. */
final class GuardMessage {

    private final GuardedTable table;

    GuardMessage(GuardedTable table) {
        this.table = table;
    }

    String of(RowEvent event) {
        if (event == RowEvent.DELETE && table.order() != GuardedTable.Order.TRANSACTION) {
            return delete();
        }
        return switch (table.order()) {
            case STRICT -> "Fenced out: an update of " + table.name() + " must store a newer " + table.epoch();
            case REENTRANT ->
                "Fenced out: an update of " + table.name() + " must store the " + table.epoch() + " of its claim";
            case TRANSACTION ->
                "Fenced out: a write to " + table.name()
                        + " needs a fenced transaction, a presented epoch or NonJobWrite";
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
