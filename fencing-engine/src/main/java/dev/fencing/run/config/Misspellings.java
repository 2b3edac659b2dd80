package dev.fencing.run.config;

import java.util.Collection;
import java.util.Optional;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Suggests the name that a user probably meant. */
public final class Misspellings {

    private Misspellings() {}

    /** Returns the closest name, unless even that is too different. */
    public static Optional<String> nearest(String written, Collection<String> names) {
        Optional<String> nearest = Optional.empty();
        int least = Math.max(1, written.length() / 4) + 1;
        for (String name : names) {
            int distance = LevenshteinDistance.getDefaultInstance().apply(written, name);
            if (distance < least) {
                least = distance;
                nearest = Optional.of(name);
            }
        }
        return nearest;
    }
}
