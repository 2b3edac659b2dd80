package dev.fencing.input.java;

import dev.fencing.finding.CheckResult;
import dev.fencing.run.check.sources.JavaSourceCheck;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.check.SqlRules;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks Java sources that have no mapper files or scripts beside them. */
public final class SourceCheck {

    private SourceCheck() {}

    public static CheckResult of(JavaSources sources, Declarations tables, LocalDate today) {
        return of(sources, tables, new SqlRules(tables, today), today);
    }

    public static CheckResult of(JavaSources sources, Declarations tables, SqlRules checker, LocalDate today) {
        return new JavaSourceCheck(sources)
                .check(tables, checker, today, Set.of(), Map.of(), Map.of(), Set.of(), List.of(), path -> {})
                .result();
    }
}
