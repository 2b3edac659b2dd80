package dev.fencing.java.reporting.earlier;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.EarlierReports;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.evaluation.EpochFields;
import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.flow.evaluation.EpochResults;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.paths.CodeSummaryBuilder;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.reporting.file.Suppressions;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a build green that has accepted the making of an object with another epoch than the claim's. Releases up to
 * 0.7.0 reported that, instead of the code that presents the epoch.
 */
public record EarlierMakers(ProgramIndex module) {

    /** Returns a finding about an epoch with the places at which it was reported, for the baseline. */
    public Finding addTo(Finding finding, Provenance epoch, MethodState body) {
        List<Member> places = epoch.foreignType().stream()
                .flatMap(this::types)
                .flatMap(this::places)
                .distinct()
                .toList();
        if (places.isEmpty()) {
            return finding;
        }
        Set<Member> candidates = new HashSet<>(places);
        body.place().member().ifPresent(candidates::add);
        List<CallPaths.Write> makers = body.place().member().stream()
                .flatMap(new EarlierPlaces(module)::withCallees)
                .filter(each -> candidates.contains(each) && !isSuppressed(each))
                .flatMap(this::makers)
                .toList();
        boolean suppressed = makers.isEmpty() && places.stream().anyMatch(this::isSuppressed);
        Set<String> names = places.stream().map(CodeSummaryBuilder::name).collect(Collectors.toSet());
        return suppressed
                ? finding.as(Rule.UnverifiableEpoch)
                : finding.replacing(Optional.of(new EarlierReports.Makers(names, makers)));
    }

    private boolean isSuppressed(Member member) {
        return Suppressions.cover(CallGraph.of(module).annotations(member), Rule.EpochNotFromClaim);
    }

    /** Returns where a member gives a constructor or factory an epoch that is not the claim's. */
    private Stream<CallPaths.Write> makers(Member member) {
        return Budget.separately(() ->
                        new EpochResults(module).evaluate(member, Set.of()).body())
                .stream()
                .flatMap(body -> body.handed().stream())
                // The epoch of another object was believed.
                .filter(each -> each.to().epochs().contains(each.position())
                        && !each.source().isForeign())
                .map(MethodState.Handed::at)
                .filter(member.method().span()::contains)
                .distinct()
                .map(at -> new EarlierPlaces(module).ofCode(Rule.EpochNotFromClaim, member, at));
    }

    /** The class of a row that a library has mapped may be unknown. */
    private Stream<String> types(String simpleName) {
        return module.mayNameType(simpleName)
                ? Stream.of(simpleName)
                : module.allTypes()
                        .filter(in -> new EpochObjects(module)
                                .carries(StaticType.of(in.type().qualifiedName())))
                        .map(in -> in.type().name());
    }

    /** The epoch of a row type without an annotation was reported in each method that takes one. */
    private Stream<Member> places(String type) {
        Stream<Member> declaring = module.mentions().filesWith(type).stream()
                .flatMap(file -> module.mentions().members(file).stream())
                .filter(member -> member.in().type().name().equals(type)
                        || member.method().parameters().stream()
                                .anyMatch(each -> Names.simple(each.type()).equals(type)
                                        && !EpochFields.of(module)
                                                .hasClaimField(module.qualified(each.type(), member.in()))));
        return Stream.concat(declaring, module.mentions().find(type).map(Mention::member));
    }
}
