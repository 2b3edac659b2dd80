package dev.fencing.sqlrules.message;

import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A fix as a value. It becomes text only when the language of the file and the style of its parameters are known, so
 * the user's SQL in it is never rewritten.
 *
 * @param epoch the spelling of the epoch parameter, such as {@code ?} or <code>#{epoch}</code>
 * @param fullStop whether to append a full stop; false if the text ends with SQL that the user may copy
 * @param key see {@link VariantKey}
 */
public record Advice(FixKind kind, List<Part> parts, String epoch, boolean fullStop, String key) {

    /** The epoch parameter that advice shows if the style of the statement's parameters is unknown. */
    public static final String DEFAULT_EPOCH = ":epoch";

    /** A piece of a fix. */
    public sealed interface Part {}

    /** Prose or SQL, which is shown as it is. */
    private record Text(String text) implements Part {}

    /** An annotation or a parameter. */
    private record Code(String java, String kotlin) implements Part {}

    private record Epoch() implements Part {}

    /** Begins the next part of the {@link Fix}. */
    private record Line(Fix.Caller caller) implements Part {}

    public Advice {
        parts = List.copyOf(parts);
    }

    public static Advice of(String text) {
        return new Advice(FixKind.OTHER, List.of(new Text(text)), DEFAULT_EPOCH, false, "");
    }

    /** Appends text, before the full stop if there is one. */
    public Advice append(String text) {
        return with(Stream.of(new Text(text)));
    }

    /** Appends other advice, whose kind applies if this has none. */
    public Advice append(Advice other) {
        return with(other.parts.stream())
                .as(kind == FixKind.OTHER ? other.kind : kind)
                .withKey(key + other.key);
    }

    /** Adds to the {@link VariantKey}. */
    public Advice keyed(Object... facts) {
        return withKey(key + VariantKey.of(facts));
    }

    /** Takes the {@link VariantKey} of the advice that it replaces, so that stored fingerprints still match. */
    public Advice keyedAs(Advice replaced) {
        return withKey(replaced.key);
    }

    public Advice appendCode(Function<Language, String> code) {
        return with(Stream.of(new Code(code.apply(Language.JAVA), code.apply(Language.KOTLIN))));
    }

    /** Appends a gap for the epoch parameter. */
    public Advice appendEpoch() {
        return with(Stream.of(new Epoch()));
    }

    /** Appends other advice on a new line. Each keeps its epoch parameter and its full stop. */
    public Advice appendLine(Advice other) {
        return appendLine(Fix.Caller.ANY, other);
    }

    Advice appendLine(Fix.Caller caller, Advice other) {
        return filled().with(Stream.of(new Line(caller))).append(other.filled());
    }

    public Advice as(FixKind other) {
        return new Advice(other, parts, epoch, fullStop, key);
    }

    public Advice withFullStop(boolean present) {
        return new Advice(kind, parts, epoch, present, key);
    }

    public Advice withEpoch(String spelling) {
        return new Advice(kind, parts, spelling, fullStop, key);
    }

    public boolean mentionsEpoch() {
        return parts.contains(new Epoch());
    }

    public String text(Language language) {
        return in(language).text();
    }

    Fix in(Language language) {
        List<Fix.Part> lines = new ArrayList<>();
        Fix.Caller caller = Fix.Caller.ANY;
        StringBuilder text = new StringBuilder();
        for (Part part : filled().parts) {
            if (part instanceof Line next) {
                lines.add(new Fix.Part(caller, text.toString()));
                caller = next.caller();
                text.setLength(0);
            } else if (part instanceof Code code) {
                text.append(language == Language.JAVA ? code.java() : code.kotlin());
            } else {
                text.append(((Text) part).text());
            }
        }
        lines.add(new Fix.Part(caller, text.toString()));
        return new Fix(List.copyOf(lines), List.of());
    }

    private Advice withKey(String other) {
        return new Advice(kind, parts, epoch, fullStop, other);
    }

    private Advice filled() {
        return of("").as(kind)
                .withKey(key)
                .with(parts.stream().map(part -> part instanceof Epoch ? new Text(epoch) : part))
                .append(fullStop ? "." : "");
    }

    private Advice with(Stream<Part> more) {
        return new Advice(kind, Stream.concat(parts.stream(), more).toList(), epoch, fullStop, key);
    }
}
