package dev.fencing.run.check.read;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.result.ResultFilters;
import java.util.List;

/**
 * Accepts a nullable epoch column in a claim table whose claims take their epoch from a sequence. Such a claim replaces
 * the NULL, while {@code epoch + 1} would keep it.
 *
 * @param group the modules that use the database
 */
public record SequenceEpochs(List<LoadedModule> group, Declarations declarations) {

    public CheckResult accept(CheckResult result) {
        return ResultFilters.filter(result, each -> each.rule() != Rule.EpochColumnNullable || !isFromSequence(each));
    }

    private boolean isFromSequence(Finding finding) {
        return finding.table()
                .flatMap(TableName::parse)
                .flatMap(declarations::claim)
                .map(ClaimTable::epochColumn)
                .filter(this::isFromSequence)
                .isPresent();
    }

    private boolean isFromSequence(String column) {
        // The search knows only the column, so it cannot tell two tables apart.
        if (declarations.claims().stream()
                        .filter(each -> each.epochColumn().equals(column))
                        .count()
                > 1) {
            return false;
        }
        return group.stream()
                .map(module -> List.copyOf(module.inputs().texts().values()))
                .map(texts -> EpochCounters.DEFAULT.andOfClaims(texts, declarations))
                .anyMatch(counters -> counters.nextValues().containsKey(column));
    }
}
