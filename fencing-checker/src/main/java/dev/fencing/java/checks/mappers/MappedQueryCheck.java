package dev.fencing.java.checks.mappers;

import dev.fencing.finding.Bindings;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.java.flow.models.orm.EntityQueries;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.IndirectWriteFinder;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the entity queries in mapping files. Any code can execute them by name. */
public final class MappedQueryCheck {

    private static final JavaPlace ANYWHERE =
            new JavaPlace(new Permission.FencedWrite(List.of(), ""), false, false, true, Bindings.unknown());

    private final EntityQueries queries;
    private final Set<String> known;

    public MappedQueryCheck(ProgramIndex module, Declarations declarations, SqlRules sql, LocalDate today) {
        this.queries = EntityQueries.of(Entities.of(module), declarations, IndirectWriteFinder.NONE, sql, today);
        this.known = Entities.of(module).all().stream()
                .map(entity -> TableName.of(entity.name()).name())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Checks a query independently of its callers. */
    public CheckResult check(SqlSource query) {
        return queries.check(query.path(), ParsedSql.ofString(query), ANYWHERE);
    }

    /** Checks a string that may be SQL or an entity query. {@code asSql} is its result as SQL. */
    public CheckResult checkEither(SqlSource text, CheckResult asSql) {
        return queries.inEither(text.path(), ParsedSql.ofString(text), ANYWHERE, asSql);
    }

    /** Whether every entity that a query writes is known. */
    public boolean isKnown(SqlSource query) {
        return ParsedSql.ofString(query).writes().stream()
                .flatMap(write -> Target.tableOf(write).stream())
                .allMatch(table -> known.contains(table.name()));
    }
}
