package dev.fencing.java.checks.epochs;

import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Finding;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Indirection;
import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Permissions;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.reporting.earlier.EarlierMakers;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.values.Callee;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the origin of the arguments of {@code @FencingEpoch} parameters. */
public final class EpochArgumentCheck {

    static final String FIX =
            "Pass the epoch of a FencingToken, a @FencingEpoch parameter or the result of a @ClaimStatement method.";

    private static final String FIX_FOREIGN =
            "Keep what the @ClaimStatement method returned, and pass that. A row that is read again may have the successor's epoch.";

    private EpochArgumentCheck() {}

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
    public static boolean reportsUnknown(MethodState body) {
        return body.place()
                .member()
                .filter(Permissions.of(body.module())::isCheckedAtCallers)
                .isEmpty();
    }

    /** Whether javac sees only that an epoch goes to a compiled constructor or factory. */
    public static boolean makesObjectOfOtherModule(MethodState body, MethodState.Passed passed) {
        ProgramIndex module = body.module();
        if (BuildVisibility.of(module) != BuildVisibility.ONE_MODULE) {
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
