package dev.fencing.sqlrules.survey;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The keys of a table, of which the survey declares the one that the code uses.
 *
 * @param primary empty if it is unknown
 * @param isUnique whether some columns include a unique key
 */
public record TableKeys(List<String> primary, Predicate<List<String>> isUnique) {

    /** Takes the unique keys from those statements that create or alter the table, or an index on it. */
    public static TableKeys of(TableName table, List<String> primary, List<Tokens> statements) {
        KeyHistory history = new KeyHistory(table, primary);
        statements.forEach(history::apply);
        return history.keys();
    }

    /**
     * Returns the key by which jobs are claimed. The check demands it of the holder, whose statements therefore count
     * first.
     */
    List<String> usedBy(ClaimCandidate best) {
        TableStatements table = best.table();
        List<String> ofClaim = selecting(table, best.claim());
        List<List<String>> ofEnds = best.ends()
                .filter(each -> table.order().follows(each, List.of(best.claim()), List.of())
                        || !table.order().isOfRequest(each))
                .map(each -> selecting(table, each))
                .toList();
        Stream<List<String>> unique = Stream.concat(Stream.of(ofClaim), ofEnds.stream())
                .distinct()
                .filter(isUnique)
                .map(this::withoutFilters);
        return Stream.concat(Stream.of(primary), unique)
                .filter(key -> !key.isEmpty())
                .max(Comparator.comparingLong((List<String> key) -> ofEnds.stream()
                                .filter(each -> each.containsAll(key))
                                .count())
                        .thenComparing(ofClaim::containsAll))
                .orElse(primary);
    }

    /** A ticket may be unique too, but a key never changes. */
    private static List<String> selecting(TableStatements table, SurveyedStatement write) {
        return (write.isOfEntity() ? table.withChoosing(write) : Stream.of(write))
                .flatMap(each -> each.tested().filter(each::selectsBy))
                .filter(column -> table.changes().stream().noneMatch(each -> each.assigns(column)))
                .distinct()
                .toList();
    }

    private List<String> withoutFilters(List<String> columns) {
        List<String> key = new ArrayList<>(columns);
        for (String column : columns) {
            if (isUnique.test(key.stream().filter(each -> !each.equals(column)).toList())) {
                key.remove(column);
            }
        }
        return key;
    }
}
