package dev.fencing.java.checks.jobs;

import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Span;
import java.util.List;
import java.util.Optional;

/**
 * What the {@code @FencedJob} of a method says, as far as the sources tell.
 *
 * @param in the type that has the annotation, which may be a supertype of the member's
 */
record JobSettings(ProgramIndex module, Member member, Annotation annotation, Known in) {

    /** Returns the settings of a method that implements a job. */
    static Optional<JobSettings> of(CallGraph graph, Member member) {
        FencedJobMethods jobs = new FencedJobMethods(graph);
        return jobs.annotation(member)
                .filter(any -> member.hasBody() && jobs.canBeProxied(member))
                .map(annotation -> new JobSettings(
                        graph.module(),
                        member,
                        annotation,
                        graph.withOverridden(member)
                                .filter(each -> each.method().annotations().contains(annotation))
                                .findFirst()
                                .orElse(member)
                                .in()));
    }

    /** Where to report. An inherited annotation is in another method, and perhaps in another file. */
    Span span() {
        return member.method().annotations().contains(annotation)
                ? annotation.span()
                : member.method().span();
    }

    String ifTaken() {
        return statedIfTaken().orElse("SKIP");
    }

    /** Whether the job makes no choice. {@code IfTaken.DEFAULT} is none. */
    boolean omitsIfTaken() {
        return statedIfTaken().isEmpty();
    }

    private Optional<String> statedIfTaken() {
        return Attribute.constants(annotation, "ifTaken").stream()
                .filter(constant -> !constant.equals("DEFAULT"))
                .findFirst();
    }

    boolean resumesAfterCrash() {
        return Attribute.constants(annotation, "resume").contains("AFTER_CRASH");
    }

    /** Returns nothing if the number is the default, or is not written as a literal. */
    Optional<Integer> maxAttempts() {
        return Attribute.constants(annotation, "maxAttempts").stream()
                .filter(number -> number.matches("\\d{1,9}") && !number.equals("5"))
                .map(Integer::valueOf)
                .findFirst();
    }

    boolean keepsTransactions() {
        return Attribute.constants(annotation, "transactions").contains("EACH");
    }

    /** Whether a call returns at once while another run holds the name. */
    boolean skipsAtOnce() {
        return ifTaken().equals("SKIP") || ifTaken().equals("STAND_BY");
    }

    boolean maySkip() {
        return skipsAtOnce() || (!ifTaken().equals("THROW") && isSet("minInterval"));
    }

    boolean isListener(CallGraph graph) {
        return graph.methodAnnotations(member).anyMatch(BackgroundWork::isListener);
    }

    /** Returns the text of an element, placeholders included; nothing if it is a constant that is out of sight. */
    Optional<String> text(String element) {
        List<String> values =
                annotation.value(element).isEmpty() ? List.of("") : module.strings(annotation, element, in);
        return values.size() == 1 ? Optional.of(values.get(0).strip()) : Optional.empty();
    }

    /** Whether an element certainly has a value. A placeholder with an empty default may have none. */
    boolean isSet(String element) {
        return text(element)
                .filter(text -> !text.isEmpty() && !text.endsWith(":}"))
                .isPresent();
    }

    /** Whether an element certainly has no value. */
    boolean isEmpty(String element) {
        return text(element).filter(String::isEmpty).isPresent();
    }
}
