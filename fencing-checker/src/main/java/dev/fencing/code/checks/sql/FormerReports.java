package dev.fencing.code.checks.sql;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.file.Suppressions;
import dev.fencing.code.dataflow.EpochFields;
import dev.fencing.code.dataflow.EpochObjects;
import dev.fencing.code.paths.CodeSummaries;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Indirection;
import dev.fencing.rule.Rule;
import dev.fencing.rule.context.Origins;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a build green that has accepted the making of an object with another epoch than the claim's. Releases up to
 * 0.7.0 reported that, instead of the code that presents the epoch.
 */
record FormerReports(ProgramIndex module) {

    /** Returns a finding about an epoch with the places at which it was reported, for the baseline. */
    Finding addTo(Finding finding, Source epoch) {
        List<Member> places = Origins.foreignType(epoch).stream()
                .flatMap(this::types)
                .flatMap(this::places)
                .distinct()
                .toList();
        if (places.isEmpty()) {
            return finding;
        }
        boolean suppressed = places.stream()
                .anyMatch(each -> Suppressions.cover(CallGraph.of(module).annotations(each), Rule.EpochNotFromClaim));
        Set<String> names = places.stream().map(CodeSummaries::name).collect(Collectors.toSet());
        return suppressed
                ? finding.as(Rule.UnverifiableEpoch)
                : finding.through(Optional.of(new Indirection(Indirection.Role.FOREIGN_EPOCH, names, "")));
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
