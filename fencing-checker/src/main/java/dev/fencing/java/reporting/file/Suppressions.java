package dev.fencing.java.reporting.file;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;

/** {@code @SuppressWarnings} with a rule's id or with {@code "all"}, as users of Error Prone expect it to work. */
public final class Suppressions {

    private record Region(Span span, String id) {

        boolean holds(String rule, int at) {
            boolean named = id.equals("all") || id.equals(rule);
            return named && span.start() <= at && at < span.end();
        }
    }

    private final List<Region> regions = new ArrayList<>();

    private Suppressions() {}

    public static Suppressions in(SourceFile file) {
        Suppressions found = new Suppressions();
        for (Known in : Known.in(file)) {
            found.add(in.type().annotations(), in.type().span());
            in.type().fields().forEach(field -> found.add(field.annotations(), field.span()));
            in.type().methods().forEach(method -> found.add(method.annotations(), method.span()));
        }
        return found;
    }

    /** Whether one of some annotations suppresses a rule. */
    public static boolean cover(List<Annotation> annotations, Rule rule) {
        Suppressions found = new Suppressions();
        found.add(annotations, new Span(0, 1));
        return found.isSuppressed(rule.id(), 0);
    }

    public CheckResult apply(CheckResult result) {
        List<Finding> kept = result.findings().stream()
                .filter(each -> !isSuppressed(each.rule().id(), each.start()))
                .toList();
        return new CheckResult(kept, result.sites().stream().map(this::waived).toList());
    }

    /** A violation has its rule for a note. */
    private WriteSite waived(WriteSite site) {
        boolean waived = site.status() == WriteSite.Status.VIOLATING && isSuppressed(site.note(), site.start());
        return waived ? site.allowed("@SuppressWarnings") : site;
    }

    private boolean isSuppressed(String rule, int at) {
        return regions.stream().anyMatch(each -> each.holds(rule, at));
    }

    private void add(List<Annotation> annotations, Span span) {
        for (Annotation annotation : annotations) {
            if (annotation.is("SuppressWarnings")) {
                Trees.find(annotation, Expression.Text.class)
                        .forEach(id -> regions.add(new Region(span, id.text().text())));
            }
        }
    }
}
