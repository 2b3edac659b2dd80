package dev.fencing.runtime.spring;

import dev.fencing.runtime.internal.events.ManualLinks;
import dev.fencing.runtime.internal.job.Durations;
import dev.fencing.runtime.internal.job.JobOptions;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * Reads the attributes of a method's {@code @FencedJob}. Each method throws {@code IllegalArgumentException} for an
 * invalid setting, with a message that says what to change.
 */
final class JobAnnotation {

    private static final List<String> DURATIONS = List.of("lease", "minInterval", "maxRunTime", "maxWait");

    private final Method method;
    private final MergedAnnotation<?> annotation;
    private final UnaryOperator<String> placeholders;

    JobAnnotation(Method method, UnaryOperator<String> placeholders) {
        this.method = method;
        this.annotation = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                .get(JobMethods.ANNOTATION);
        this.placeholders = placeholders;
        if (!annotation.isPresent()) {
            throw new IllegalArgumentException("Only a subclass implements the interface that has the annotation."
                    + " Override the method in that subclass.");
        }
    }

    JobName name() {
        return JobName.parse(placeholders.apply(annotation.getString("value")), method);
    }

    boolean keepsTransactions() {
        return constant("transactions").equals("EACH");
    }

    JobOptions options() {
        requireChoices();
        String ifTaken = constant("ifTaken");
        return new JobOptions(
                duration("lease"),
                duration("minInterval"),
                duration("maxRunTime"),
                ifTaken.equals("DEFAULT") ? JobOptions.IfTaken.SKIP : JobOptions.IfTaken.valueOf(ifTaken),
                duration("maxWait"),
                resumesAfterCrash(),
                annotation.getInt("maxAttempts"));
    }

    /** Refuses a job that leaves a choice open for which any guess could lose work. */
    void requireChoices() {
        boolean takesData =
                IntStream.range(0, method.getParameterCount()).anyMatch(index -> JobWarnings.isData(method, index));
        if (takesData && constant("ifTaken").equals("DEFAULT")) {
            throw new IllegalArgumentException(
                    "It has parameters and no ifTaken, so a skipped call could lose its work. " + ifTakenAdvice());
        }
        for (String key : DURATIONS) {
            String written = annotation.getString(key).strip();
            Durations.requireUnit(key, text(key), unit -> key + " = \"" + written + unit + "\"");
        }
    }

    private String ifTakenAdvice() {
        String skip = "ifTaken = FencedJob.IfTaken.SKIP if all calls with one name do the same work.";
        if (resumesAfterCrash()) {
            // Such a job cannot wait or throw.
            return "Set " + skip + " Otherwise, put what differs into the name first." + ManualLinks.RENAMING;
        }
        return "Set ifTaken = FencedJob.IfTaken.WAIT, or " + skip
                + (text("minInterval").isEmpty()
                        ? ""
                        : " Both skip a call during the minInterval, so calls that do different work need different names."
                                + ManualLinks.RENAMING);
    }

    private boolean resumesAfterCrash() {
        return constant("resume").equals("AFTER_CRASH");
    }

    private Optional<Duration> duration(String key) {
        String text = text(key);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Durations.parse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        key + " is \"" + text + "\". Write a duration such as 30s, 5m or PT1H.")));
    }

    private String text(String key) {
        return placeholders.apply(annotation.getString(key)).strip();
    }

    private String constant(String key) {
        return annotation.getValue(key).orElseThrow().toString();
    }
}
