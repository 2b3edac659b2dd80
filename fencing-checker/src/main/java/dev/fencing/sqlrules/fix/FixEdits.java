package dev.fencing.sqlrules.fix;

import dev.fencing.finding.Edit;
import dev.fencing.sql.Tokens;
import java.util.Comparator;
import java.util.List;

/** Creates and orders the edits of a suggested fix. */
final class FixEdits {

    private FixEdits() {}

    static Edit insert(int offset, String text) {
        return new Edit(offset, offset, text);
    }

    static Edit replace(Tokens tokens, String text) {
        return new Edit(tokens.start(), tokens.end(), text);
    }

    /** Sorts edits by offset. Insertions at the same offset keep their order. */
    static List<Edit> sorted(List<Edit> edits) {
        return edits.stream().sorted(Comparator.comparingInt(Edit::start)).toList();
    }
}
