package dev.fencing.code.mappers;

import dev.fencing.code.mapping.Entities;
import dev.fencing.code.models.orm.EntityQueries;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.rule.Bindings;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.JavaPlace;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.rule.check.SqlChecker;
import dev.fencing.rule.context.IndirectWrites;
import dev.fencing.rule.parse.ParsedSql;
import dev.fencing.sql.SqlSource;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import dev.fencing.write.Target;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the entity queries in mapping files. Any code can execute them by name. */
public final class MappedQueries {

    private static final JavaPlace ANYWHERE =
            new JavaPlace(new Permission.FencedWrite(List.of(), ""), false, false, true, Bindings.unknown());

    private final EntityQueries queries;
    private final Set<String> known;

    public MappedQueries(ProgramIndex module, Declarations declarations, SqlChecker sql, LocalDate today) {
        this.queries = EntityQueries.of(Entities.of(module), declarations, IndirectWrites.NONE, sql, today);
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
