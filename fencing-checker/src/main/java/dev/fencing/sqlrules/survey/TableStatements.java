package dev.fencing.sqlrules.survey;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** All statements of one table. */
public final class TableStatements {
    private final List<SurveyedStatement> all;
    private final List<SurveyedStatement> changes;
    private final StatementOrder order;
    private final Map<SurveyedStatement, List<SurveyedStatement>> choosing = new HashMap<>();

    public TableStatements(List<SurveyedStatement> all, StatementOrder order) {
        this.all = all;
        this.changes = all.stream().filter(SurveyedStatement::changesRow).toList();
        this.order = order;
    }

    List<SurveyedStatement> all() {
        return all;
    }

    List<SurveyedStatement> changes() {
        return changes;
    }

    StatementOrder order() {
        return order;
    }

    /** Returns the queries that may have chosen the row of a write: no write in between changes what they test. */
    List<SurveyedStatement> choosing(SurveyedStatement write) {
        return choosing.computeIfAbsent(
                write,
                key -> all.stream()
                        .filter(query -> query.isQuery()
                                && order.follows(
                                        write,
                                        List.of(query),
                                        changes.stream()
                                                .filter(each -> !each.equals(write)
                                                        && query.tested().anyMatch(each::assigns))
                                                .toList()))
                        .toList());
    }

    Stream<SurveyedStatement> withChoosing(SurveyedStatement write) {
        return Stream.concat(Stream.of(write), choosing(write).stream());
    }

    /**
     * Whether one statement changes a column and another compares it, as happens to a holder or a token, but not to a
     * key.
     */
    boolean isMark(String column) {
        return changes.stream()
                .anyMatch(write -> write.assigns(column)
                        && all.stream().anyMatch(each -> !each.equals(write) && each.compares(column)));
    }

    /** Returns the columns whose age is tested. A counter of attempts is also compared with a limit. */
    List<String> aged() {
        return all.stream()
                .flatMap(each -> each.tested().filter(each::testsAge))
                .distinct()
                .filter(column -> changes.stream().noneMatch(each -> each.stores(column, StoredValue.Kind.INCREMENT)))
                .toList();
    }
}
