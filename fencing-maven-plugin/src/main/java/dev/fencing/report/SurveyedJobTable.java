package dev.fencing.report;

import dev.fencing.table.ClaimTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table that the survey takes for one of jobs or locks.
 *
 * @param hasToken whether it has an epoch or a ticket
 * @param claims the methods that claim its rows
 * @param faults the statements that the rules report under this declaration, each with its place
 */
public record SurveyedJobTable(
        ClaimTable table, boolean isDeclared, boolean hasToken, List<String> claims, List<String> faults) {

    public String name() {
        return table.name().name();
    }

    /** Returns the heading, and then the indented details. {@code written} are the tables that its workers write. */
    List<String> lines(List<String> written, int limit) {
        List<String> lines = new ArrayList<>();
        if (isDeclared) {
            lines.add("Job table " + name() + ", already declared. Run the check, which judges its statements.");
        } else {
            lines.add("Job table " + name()
                    + ", inferred from its statements. Compare the declaration with your schema.");
            String epoch = table.epochColumn();
            if (!hasToken) {
                lines.add("  It has no epoch or ticket, so nothing tells a stale worker from its successor.");
                lines.add("  add the column: ALTER TABLE " + name() + " ADD COLUMN " + epoch
                        + " BIGINT NOT NULL DEFAULT 0");
                lines.add("  raise and return it in each claim: SET " + epoch + " = " + epoch + " + 1");
            }
            lines.add("  declare: " + declaration());
            if (!claims.isEmpty()) {
                lines.add("  put @ClaimStatement on: " + Counted.list(claims, limit));
            }
        }
        faults.stream().limit(limit).forEach(fault -> lines.add("  " + fault));
        if (faults.size() > limit) {
            lines.add("  and " + Counted.of(faults.size() - limit, "more statement") + " in the report");
        }
        if (!written.isEmpty()) {
            lines.add("  its workers also write: " + Counted.list(written, limit));
        }
        return lines;
    }

    /** Returns the annotation to paste. */
    public String declaration() {
        return Stream.of(
                        setting("value", List.of(name())),
                        setting("keyColumns", table.declaredKey()),
                        setting(table.hasTicket() ? "ticketColumn" : "epochColumn", List.of(table.epochColumn())),
                        setting("statusColumn", List.of(table.statusColumn())),
                        setting("claimedStatuses", table.claimedStatuses()),
                        setting("leaseColumn", List.of(table.leaseColumn())),
                        table.hasHeartbeat() ? "leaseKind = LeaseKind.HEARTBEAT" : "",
                        setting("holderColumn", table.holderColumn().stream().toList()))
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining(", ", "@ClaimTable(", ")"));
    }

    private static String setting(String name, List<String> values) {
        String list = values.stream().map(Survey::quoted).collect(Collectors.joining(", "));
        return values.isEmpty() ? "" : name + " = " + (values.size() == 1 ? list : "{" + list + "}");
    }
}
