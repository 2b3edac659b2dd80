package dev.fencing.driver;

import dev.fencing.input.mybatis.MapperStatement;
import dev.fencing.rule.Bindings;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.FenceChecker;
import dev.fencing.rule.JavaPlace;
import dev.fencing.rule.Rule;
import dev.fencing.rule.WriteContext;
import dev.fencing.rule.allowance.SharedAllowances;
import dev.fencing.rule.check.UpdateCountRules;
import dev.fencing.rule.parse.ParsedSql;
import dev.fencing.rule.result.ResultMerger;
import dev.fencing.rule.result.UnprovedWrites;
import dev.fencing.sql.SqlSource;
import dev.fencing.table.Declarations;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks every variant of each mapper statement, and reports each problem once. */
final class MapperCheck {

    private static final Set<Rule> OF_STATEMENTS =
            EnumSet.of(Rule.MissingEpochPredicate, Rule.EpochNotFromClaim, Rule.EpochNotAdvanced);

    private final FenceChecker checker;
    private final UpdateCountRules outcomes;
    private final Map<String, JavaPlace> methods;

    /**
     * Creates a check.
     *
     * @param methods the mapper interface methods in the sources, by fully qualified name
     */
    MapperCheck(FenceChecker checker, Declarations declarations, Map<String, JavaPlace> methods) {
        this.checker = checker;
        this.outcomes = new UpdateCountRules(declarations);
        this.methods = methods;
    }

    CheckResult of(List<MapperStatement> statements) {
        return SharedAllowances.of(
                statements.stream().map(each -> each.variants().get(0)).toList(),
                statements.stream().map(this::of).toList());
    }

    /** Returns the methods whose statement is valid and whose update count shows whether it was fenced out. */
    Set<String> answering(List<MapperStatement> statements) {
        return statements.stream()
                .filter(each -> methods.containsKey(each.method()))
                .filter(each -> each.variants().stream()
                        .anyMatch(variant -> outcomes.matters(ParsedSql.ofString(variant), context(each))))
                .filter(each -> UnprovedWrites.countMatters(of(each)))
                .map(MapperStatement::method)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The provider runs this statement itself and cannot bind an epoch, so the findings become UnfencedWrite. */
    private static CheckResult withoutPlace(CheckResult found) {
        return new CheckResult(
                found.findings().stream()
                        .map(each -> OF_STATEMENTS.contains(each.rule()) ? each.as(Rule.UnfencedWrite) : each)
                        .toList(),
                found.sites());
    }

    private WriteContext context(MapperStatement statement) {
        return Optional.ofNullable(methods.get(statement.method()))
                .map(JavaPlace::context)
                .orElse(WriteContext.NONE);
    }

    private CheckResult of(MapperStatement statement) {
        Optional<JavaPlace> method = Optional.ofNullable(methods.get(statement.method()));
        List<CheckResult> variants = new ArrayList<>();
        for (SqlSource variant : statement.variants()) {
            CheckResult found = method.map(place -> withBindings(variant, place, statement))
                    .orElseGet(() -> checker.mapper(variant, method, statement.notation()));
            variants.add(statement.ofProvider() ? withoutPlace(found) : found);
        }
        return statement.inItsWords(statement.withTags(ResultMerger.merged(variants, statement.notation())));
    }

    /** An epoch that cannot be traced to a parameter of the method proves nothing. */
    private CheckResult withBindings(SqlSource variant, JavaPlace method, MapperStatement statement) {
        List<Bindings.Source> epochs = new ArrayList<>();
        Bindings recorded = (name, ordinal) -> {
            Bindings.Source source = method.bindings().boundTo(name, ordinal);
            epochs.add(source);
            return source;
        };
        JavaPlace place = new JavaPlace(
                method.permission(),
                method.claims(),
                method.moduleHasClaims(),
                method.run(),
                recorded,
                method.method(),
                method.context());
        CheckResult found = checker.mapper(variant, Optional.of(place), statement.notation());
        return UnprovedWrites.looksFenced(found) && epochs.contains(new Bindings.Source.Unknown())
                ? UnprovedWrites.unknownEpoch(found, "Use the name of the mapper method's @FencingEpoch parameter.")
                : found;
    }
}
