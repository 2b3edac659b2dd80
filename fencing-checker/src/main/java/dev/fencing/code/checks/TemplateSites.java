package dev.fencing.code.checks;

import dev.fencing.code.dataflow.StringTemplates;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.state.EnclosingMember;
import dev.fencing.code.tree.Method;
import dev.fencing.rule.Bindings;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.FenceChecker;
import dev.fencing.rule.JavaPlace;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.rule.Rule;
import dev.fencing.sql.Dialects;
import dev.fencing.sql.SqlSource;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.List;
import java.util.function.Predicate;

/** Decides whether SQL that is built from parameters is checked in its method or at the call sites. */
record TemplateSites(ProgramIndex module, FenceChecker checker) {

    /** Whether a text that stands in a method is judged where the method is called, and not in it. */
    boolean isLeftToCallers(EnclosingMember place, TextExpression text, boolean run) {
        return place.method()
                .filter(method ->
                        isLeftToCallers(StringTemplates.of(module, place.in()), method, place.permission(), text, run))
                .isPresent();
    }

    private boolean isLeftToCallers(
            StringTemplates helpers, Method method, Permission permission, TextExpression text, boolean run) {
        return method.isPrivate()
                && helpers.isSeenByCallers(method)
                && !isEach(text, permission, run, TemplateSites::isUnfenced);
    }

    /** Whether the callers of a method are looked at for one of its texts. */
    boolean isOfCallers(StringTemplates helpers, Method method, StringTemplates.Template template) {
        return method.isPrivate()
                ? isLeftToCallers(
                        helpers,
                        method,
                        helpers.permissions().rights(method).permission(),
                        template.text(),
                        template.run())
                : !isEach(template.text(), new Permission.None(), template.run(), TemplateSites::namesItsTables);
    }

    /** Whether all that a text may come to, before it is completed, is so. */
    private boolean isEach(TextExpression text, Permission permission, boolean run, Predicate<CheckResult> what) {
        JavaPlace place = new JavaPlace(permission, false, module.hasClaims(), run, Bindings.unknown());
        List<Alternative> open = Expansion.of(text).stream()
                .filter(each -> !each.parameters().isEmpty())
                .toList();
        return !open.isEmpty()
                && open.stream()
                        .map(each -> new SqlSource("", each.atUse(), Dialects.detect(each.atUse())))
                        .map(source -> checker.java(source, place))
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
