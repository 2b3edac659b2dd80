package dev.fencing.rule.message;

import java.util.ArrayList;
import java.util.List;

/**
 * Instructions for fixing a finding, with gaps for the epoch parameter, as in "Add to its SET list: writer_epoch = …".
 * The gaps are filled later, because the parameter may be {@code ?}, <code>#{epoch}</code> or a parameter of a stored
 * routine.
 *
 * @param parts the text before, between and after the gaps
 * @param epoch the parameter that fills the gaps
 * @param fullStop whether to append a full stop; false if the text ends with SQL that the user may copy
 */
public record Advice(List<String> parts, String epoch, boolean fullStop) {

    /** The epoch parameter that advice shows if the style of the statement's parameters is unknown. */
    public static final String DEFAULT_EPOCH = ":epoch";

    public Advice {
        parts = List.copyOf(parts);
    }

    public static Advice of(String text) {
        return new Advice(List.of(text), DEFAULT_EPOCH, false);
    }

    /** Appends text, before the full stop if there is one. */
    public Advice append(String text) {
        List<String> longer = new ArrayList<>(parts);
        longer.set(longer.size() - 1, longer.get(longer.size() - 1) + text);
        return new Advice(longer, epoch, fullStop);
    }

    /** Appends a gap for the epoch parameter. */
    public Advice appendEpoch() {
        List<String> longer = new ArrayList<>(parts);
        longer.add("");
        return new Advice(longer, epoch, fullStop);
    }

    public Advice withFullStop(boolean present) {
        return new Advice(parts, epoch, present);
    }

    public Advice withEpoch(String spelling) {
        return new Advice(parts, spelling, fullStop);
    }

    public boolean mentionsEpoch() {
        return parts.size() > 1;
    }

    public String text() {
        return String.join(epoch, parts) + (fullStop ? "." : "");
    }
}
