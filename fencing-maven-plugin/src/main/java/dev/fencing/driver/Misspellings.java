package dev.fencing.driver;

import java.util.Collection;
import java.util.Optional;

/** Suggests the name that a user probably meant. */
public final class Misspellings {

    private Misspellings() {}

    /** Returns the closest name, unless even that is too different. */
    public static Optional<String> nearest(String written, Collection<String> names) {
        Optional<String> nearest = Optional.empty();
        int least = Math.max(1, written.length() / 4) + 1;
        for (String name : names) {
            int distance = distance(written, name);
            if (distance < least) {
                least = distance;
                nearest = Optional.of(name);
            }
        }
        return nearest;
    }

    /** Returns the Levenshtein distance. */
    private static int distance(String one, String other) {
        int[] before = new int[other.length() + 1];
        for (int j = 0; j < before.length; j++) {
            before[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int[] row = new int[other.length() + 1];
            row[0] = i;
            for (int j = 1; j < row.length; j++) {
                int changed = before[j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(changed, Math.min(before[j], row[j - 1]) + 1);
            }
            before = row;
        }
        return before[other.length()];
    }
}
