package dev.fencing.sqlrules.result;

import dev.fencing.finding.Finding;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The effect of a script's allowance comments.
 *
 * @param allowed the violations that a valid allowance covers, each with its reason
 * @param replaced the violations that an invalid allowance would have covered; the allowance is reported instead
 * @param findings the invalid and unused allowances
 */
public record AllowanceEffects(
        Map<PendingResult, String> allowed, Set<PendingResult> replaced, List<Finding> findings) {

    public static final AllowanceEffects NONE = new AllowanceEffects(Map.of(), Set.of(), List.of());
}
