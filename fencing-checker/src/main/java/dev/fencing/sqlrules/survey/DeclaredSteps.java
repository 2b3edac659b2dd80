package dev.fencing.sqlrules.survey;

import dev.fencing.finding.JobStep;
import dev.fencing.sql.tables.ClaimTable;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntBiFunction;

/**
 * The statements that the check has seen on a declared table, before their callers are known.
 *
 * @param mapperMethods the qualified method of each statement in a mapper file
 * @param lines gives the line of an offset in a file
 */
public record DeclaredSteps(
        ClaimTable table,
        List<JobStep> steps,
        Map<JobStep, String> mapperMethods,
        ToIntBiFunction<String, Integer> lines) {}
