package dev.fencing.sqlrules.parse;

import java.util.List;
import java.util.function.ToIntFunction;

/** Searches lists that are sorted by a number, such as statements by their offset. */
public final class SortedLists {

    private SortedLists() {}

    /** Returns the index of the first element whose key is at least {@code key}. The list must be sorted by key. */
    public static <T> int lowerBound(List<T> ordered, ToIntFunction<T> keyOf, int key) {
        int low = 0;
        int high = ordered.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (keyOf.applyAsInt(ordered.get(middle)) < key) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
