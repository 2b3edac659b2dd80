package dev.fencing.java;

import dev.fencing.java.claims.ClaimAnalysis;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.jobs.summaries.WriteClassifier;
import dev.fencing.java.reporting.file.MethodWrites;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.check.UpdateCountRules;
import dev.fencing.sqlrules.context.ProtocolCollector;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The analyses of a program's methods that do not depend on its protocols, so that a second pass can reuse them. */
record MethodAnalyses(MethodSummaries summaries, ClaimAnalysis claims) {

    private record Check(ProtocolCollector protocols, Declarations tables) {}

    private record LastCheck(Map<Check, MethodAnalyses> analyses) {}

    /**
     * Returns those of the check that collects these protocols. {@code entities} declares the entities of the tables.
     */
    static MethodAnalyses of(DeclaredSql sql, Declarations tables, Declarations entities, ProtocolCollector protocols) {
        Map<Check, MethodAnalyses> last = sql.module()
                .shared(LastCheck.class, "", () -> new LastCheck(new HashMap<>()))
                .analyses();
        Check check = new Check(protocols, tables);
        last.keySet().retainAll(Set.of(check));
        MethodAnalyses analyses = last.computeIfAbsent(check, key -> create(sql, tables, entities));
        analyses.claims().followLocks();
        return analyses;
    }

    private static MethodAnalyses create(DeclaredSql sql, Declarations tables, Declarations entities) {
        MethodSummaries summaries = new MethodSummaries(
                sql.module(),
                new WriteClassifier(sql.module().sql(), new UpdateCountRules(tables), new UpdateCountRules(entities)),
                sql::of,
                sql::uses,
                (own, table) -> new MethodWrites(sql, own).assignedByJobs(table));
        return new MethodAnalyses(summaries, new ClaimAnalysis(tables, entities, summaries, sql));
    }
}
