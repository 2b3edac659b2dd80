package dev.fencing.java.program.assumptions;

import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.allowance.AllowanceMessages;
import dev.fencing.sqlrules.allowance.AllowanceTerms;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A {@code @FencingAssumption}.
 *
 * @param scope the annotated method or class
 */
public record Assumption(String path, Span at, Span scope, List<Premise> premises, String reason, String until) {

    private static final String NAME = "FencingAssumption";

    static List<Assumption> in(ProgramIndex module) {
        return module.files().stream()
                .filter(file -> file.text().contains(NAME))
                .flatMap(file -> Known.in(file).stream())
                .flatMap(in -> Stream.concat(
                        in.type().methods().stream().flatMap(each -> on(module, in, each.annotations(), each.span())),
                        on(module, in, in.type().annotations(), in.type().span())))
                .toList();
    }

    /** Returns why it is invalid, and how to correct it. */
    public Optional<String> problem(LocalDate today) {
        if (premises.isEmpty()) {
            return Optional.of("The assumption names no premise. Name the one that the finding has printed.");
        } else if (!AllowanceTerms.isReason(reason)) {
            return Optional.of("The assumption has no reason. State why it is true.");
        }
        try {
            return !until.isEmpty() && LocalDate.parse(until).isBefore(today)
                    ? Optional.of("The assumption expired on " + until + ". Verify it again, and extend it.")
                    : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.of(AllowanceMessages.forAnnotation(
                    new AllowanceTerms.Defect(AllowanceTerms.Defect.Kind.INVALID_DATE, until)));
        }
    }

    boolean covers(Premise premise, Member member) {
        return premises.contains(premise)
                && path.equals(member.in().file().path())
                && scope.contains(member.method().span());
    }

    private static Stream<Assumption> on(ProgramIndex module, Known in, List<Annotation> annotations, Span scope) {
        return module.names(in.file()).ours(annotations, NAME).stream().map(each -> {
            List<String> named = each.value("premises").stream()
                    .flatMap(value -> Trees.elements(value).stream())
                    .map(Trees::nameOf)
                    .toList();
            return new Assumption(
                    in.file().path(),
                    each.span(),
                    scope,
                    Stream.of(Premise.values())
                            .filter(premise -> named.contains(premise.name()))
                            .toList(),
                    module.string(each, "reason", in),
                    module.string(each, "until", in));
        });
    }
}
