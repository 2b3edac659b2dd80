package dev.fencing.java.checks.sql;

import dev.fencing.finding.Bindings;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.JavaPlace;
import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.finding.Notation;
import dev.fencing.finding.Rule;
import dev.fencing.java.flow.evaluation.StringTemplates;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Permissions;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sqlrules.check.SqlRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides whether SQL that is built from parameters is checked in its method or at the call sites. */
public record TemplateSites(ProgramIndex module, SqlRules checker) {

    /** Whether SQL in a method is checked at the method's call sites instead. */
    public boolean isLeftToCallers(Known in, Method method, TextExpression text, boolean run) {
        Permissions permissions = Permissions.of(module);
        return method.isPrivate()
                && StringTemplates.takesString(method)
                && permissions.isOnlyCalled(new Member(in, method))
                && StringTemplates.of(module, module.methods().callee(in, method))
                        .complete()
                && !isEach(
                        text, permissions.rights(new Member(in, method)).permission(), run, TemplateSites::isUnfenced);
    }

    /** Returns the templates of a callee that are checked at a call site, filled with its arguments. */
    public List<SqlUse> at(MethodState.EvaluatedCall call, Method callee) {
        return filled(call, checked(call, callee));
    }

    /** Returns the same templates with more known about their table names. */
    List<SqlUse> seekingNames(MethodState.EvaluatedCall call, Method callee) {
        List<SqlUse> checked = checked(call, callee);
        Map<Span, List<SqlUse>> again = checked.isEmpty()
                ? Map.of()
                : StringTemplates.seekingNames(module, owner(call), callee).stream()
                        .collect(Collectors.groupingBy(SqlUse::at));
        return filled(
                call,
                checked.stream()
                        .flatMap(each -> again.getOrDefault(each.at(), List.of(each)).stream())
                        .toList());
    }

    private List<SqlUse> checked(MethodState.EvaluatedCall call, Method callee) {
        return StringTemplates.of(module, call.callee()).templates().stream()
                .filter(each -> !(each.returned() && call.inPlace()))
                .filter(each -> callee.isPrivate()
                        ? isLeftToCallers(owner(call), callee, each.text(), each.run())
                        : !isEach(each.text(), new Permission.None(), each.run(), TemplateSites::namesItsTables))
                .map(StringTemplates.Template::use)
                .toList();
    }

    private Known owner(MethodState.EvaluatedCall call) {
        return module.type(call.callee().owner()).orElseThrow();
    }

    private static List<SqlUse> filled(MethodState.EvaluatedCall call, List<SqlUse> templates) {
        List<TextExpression> arguments = new ArrayList<>();
        for (Value argument : call.arguments()) {
            TextExpression unknown =
                    TextExpression.hole(call.spans().get(arguments.size()).start());
            arguments.add(Value.DeclaredText.textOf(argument)
                    .map(text -> Expansion.all(text).complete() ? text : TextExpression.either(text, unknown))
                    .orElse(unknown));
        }
        int use = call.spans().get(0).start();
        return templates.stream()
                .map(each -> each.atCallSite(new TextExpression.Applied(each.text(), arguments, use), call.call()))
                .toList();
    }

    /** Whether the result of every value that still has parameter holes passes a test. */
    private boolean isEach(TextExpression text, Permission permission, boolean run, Predicate<CheckResult> what) {
        JavaPlace place = new JavaPlace(permission, false, module.hasClaims(), run, Bindings.unknown());
        List<Alternative> open = Expansion.of(text).stream()
                .filter(each -> !each.parameters().isEmpty())
                .toList();
        return !open.isEmpty()
                && open.stream()
                        .map(each -> checker.java("", module.sql().parse(each.atUse()), place, Notation.SQL))
                        .allMatch(what);
    }

    private static boolean isUnfenced(CheckResult found) {
        return found.findings().stream().anyMatch(each -> each.rule() == Rule.UnfencedWrite);
    }

    private static boolean namesItsTables(CheckResult found) {
        return !found.sites().isEmpty()
                && found.findings().stream()
                        .noneMatch(
                                each -> each.rule() == Rule.UnverifiableWrite || each.rule() == Rule.UnverifiableSql);
    }
}
