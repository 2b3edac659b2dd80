package dev.fencing.code.checks.sql;

import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.library.KotlinLibrary;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Permissions;
import dev.fencing.code.state.Problem;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.rule.FixKind;
import dev.fencing.rule.Rule;
import dev.fencing.rule.context.Origins;
import java.util.List;
import java.util.Set;

/** Checks the origin of the arguments of {@code @FencingEpoch} parameters. */
public final class EpochCheck {

    static final String FIX =
            "Pass the epoch of a FencingToken, a @FencingEpoch parameter or the result of a @ClaimStatement method.";

    private static final String FIX_FOREIGN =
            "Keep what the @ClaimStatement method returned, and pass that. A row that is read again may have the successor's epoch.";

    private EpochCheck() {}

    public static void check(
            MethodState body, List<MethodState.Passed> arguments, MethodSummaries summaries, FileFindings findings) {
        for (MethodState.Passed passed : arguments) {
            if (passed.source() instanceof Source.Other other) {
                Problem problem = new Problem(
                                Rule.EpochNotFromClaim,
                                passed.at(),
                                "The epoch passed to '" + KotlinLibrary.sourceName(passed.to())
                                        + "' does not come from the claim: " + other.what() + ".",
                                Origins.isForeign(other) ? fixForeign(body) : FIX)
                        .fixedBy(Origins.isForeign(other) ? FixKind.OTHER : FixKind.TAKE_EPOCH);
                findings.add(
                        body.place(),
                        Set.of(),
                        new FormerReports(body.module()).addTo(problem.in(body.file()), other, body));
            } else if (passed.source() instanceof Source.Unknown
                    && reportsUnknown(body)
                    && !body.place().claims()) {
                body.report(
                        Rule.UnverifiableEpoch,
                        passed.at(),
                        "The origin of the epoch passed to '" + KotlinLibrary.sourceName(passed.to())
                                + "' cannot be determined.",
                        FIX);
            }
        }
        body.unfollowed().forEach((call, callee) -> {
            if (reportsUnknown(body) && (summaries.hasEffect(callee) || summaries.mayWrite(callee))) {
                body.report(
                        Rule.UnverifiableEpoch,
                        call,
                        "The epoch that " + KotlinLibrary.sourceName(callee.name())
                                + " binds was not checked, because the limit on nested calls was reached.",
                        FIX);
            }
        });
    }

    private static String fixForeign(MethodState body) {
        return (body.module().hasClaims()
                        ? ""
                        : "Mark the method that claims the job with @ClaimStatement, if it lacks that. ")
                + FIX_FOREIGN;
    }

    /** In a private helper, unknown origins are resolved or reported when its callers are checked. */
    static boolean reportsUnknown(MethodState body) {
        return body.place()
                .member()
                .filter(Permissions.of(body.module())::isCheckedAtCallers)
                .isEmpty();
    }
}
