package dev.fencing.sqlrules;

import dev.fencing.finding.Edit;
import java.util.Comparator;
import java.util.List;

/** Applies a finding's edits, as an editor would. */
public final class Edits {

    private Edits() {}

    /** Returns the edited text. The edits must not overlap. */
    public static String apply(String text, List<Edit> edits) {
        StringBuilder edited = new StringBuilder();
        int at = 0;
        for (Edit edit :
                edits.stream().sorted(Comparator.comparingInt(Edit::start)).toList()) {
            edited.append(text, at, edit.start()).append(edit.text());
            at = edit.end();
        }
        return edited.append(text, at, text.length()).toString();
    }
}
