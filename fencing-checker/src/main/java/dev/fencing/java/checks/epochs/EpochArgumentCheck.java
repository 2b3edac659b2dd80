package dev.fencing.code.checks.sql;

import dev.fencing.code.checks.earlier.EarlierMakers;
import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.library.KotlinLibrary;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.View;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Permissions;
import dev.fencing.code.state.Problem;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.FaultKind;
import dev.fencing.rule.Finding;
import dev.fencing.rule.FixKind;
import dev.fencing.rule.Indirection;
import dev.fencing.rule.Provenance;
import dev.fencing.rule.Rule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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
            if (passed.source() instanceof Provenance.Other other) {
                Problem problem = new Problem(
                                Rule.EpochNotFromClaim,
                                passed.at(),
                                "The epoch passed to '" + KotlinLibrary.sourceName(passed.to())
                                        + "' does not come from the claim: " + other.what() + ".",
                                other.isForeign() ? fixForeign(body) : FIX)
                        .fixedBy(
                                !other.isForeign()
                                        ? FixKind.TAKE_EPOCH
                                        : body.module().hasClaims() ? FixKind.OTHER : FixKind.MARK_EPOCH);
                Finding finding =
                        problem.in(body.file()).ofKind(other.isForeign() ? FaultKind.OTHER : FaultKind.OTHER_EPOCH);
                findings.add(
                        body.place(),
                        Set.of(),
                        makesObjectOfOtherModule(body, passed)
                                ? finding.through(Optional.of(new Indirection.UnseenUse()))
                                : new EarlierMakers(body.module()).addTo(finding, other, body));
            } else if (passed.source() instanceof Provenance.Unknown
                    && (reportsUnknown(body)
                            || body.requiredEpochs().stream()
                                    .anyMatch(each -> each.argument().span().equals(passed.at())))
                    && !body.place().claims()) {
                String message = "The origin of the epoch passed to '" + KotlinLibrary.sourceName(passed.to())
                        + "' cannot be determined.";
                body.problems().add(new Problem(Rule.UnverifiableEpoch, passed.at(), message, FIX).severe());
            }
        }
        body.unfollowed().forEach((call, callee) -> {
            if (reportsUnknown(body) && (summaries.hasEffect(callee) || summaries.mayWrite(callee))) {
                body.report(
                        Rule.UnverifiableEpoch,
                        call,
                        "Any epoch that " + KotlinLibrary.sourceName(callee.name())
                                + " binds was not checked, because the limit on nested calls was reached.",
                        "If it binds one, do that in a method that is fewer calls away.");
            }
        });
    }

    private static String fixForeign(MethodState body) {
        return body.module().hasClaims()
                ? FIX_FOREIGN
                : "Pass the result of the method that claims the job, which needs @ClaimStatement.";
    }

    /** In a private helper, unknown origins are resolved or reported when its callers are checked. */
    static boolean reportsUnknown(MethodState body) {
        return body.place()
                .member()
                .filter(Permissions.of(body.module())::isCheckedAtCallers)
                .isEmpty();
    }

    /** Whether javac sees only that an epoch goes to a compiled constructor or factory. */
    public static boolean makesObjectOfOtherModule(MethodState body, MethodState.Passed passed) {
        ProgramIndex module = body.module();
        if (View.of(module) != View.ONE_MODULE) {
            return false;
        }
        Stream<Callee> constructors = body.handed().stream()
                .filter(each -> each.at().equals(passed.at()))
                .map(MethodState.Handed::to)
                .filter(each -> each.name().equals(BodySyntax.CONSTRUCTOR)
                        && Names.simple(each.owner()).equals(passed.to()));
        Stream<Callee> factories = body.syntax().calls().stream()
                .filter(call -> call.name().equals(passed.to()) && call.span().contains(passed.at()))
                .flatMap(call -> body.callees().of(call).stream())
                .filter(each -> each.result().equals(each.owner())
                        && !each.isFencedWrite()
                        && !each.owner().startsWith("dev.fencing.runtime."));
        return Stream.concat(constructors, factories)
                .anyMatch(each -> module.type(each.owner()).isEmpty());
    }
}
