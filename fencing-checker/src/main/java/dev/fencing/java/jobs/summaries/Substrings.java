package dev.fencing.java.jobs.summaries;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tells whether a text contains any of many names, in one pass. */
final class Substrings {
    private static final int PREFIX = 3;
    private static final int MASK = (1 << 15) - 1;

    /** Up to this many, the JDK's search for each name is faster. */
    private static final int FEW = 16;

    private final List<String> searched = new ArrayList<>();
    private final boolean[] prefixes;
    private final Map<Integer, List<String>> byPrefix = new HashMap<>();

    Substrings(Collection<String> names) {
        prefixes = new boolean[names.size() <= FEW ? 0 : MASK + 1];
        for (String name : names) {
            if (names.size() <= FEW || name.length() < PREFIX) {
                searched.add(name);
            } else {
                int hash = name.chars().limit(PREFIX).reduce(0, Substrings::roll);
                prefixes[hash] = true;
                byPrefix.computeIfAbsent(hash, key -> new ArrayList<>()).add(name);
            }
        }
    }

    boolean occurIn(String text) {
        int end = byPrefix.isEmpty() ? 0 : text.length();
        for (int i = 0, hash = 0; i < end; i++) {
            hash = roll(hash, text.charAt(i));
            if (prefixes[hash]) {
                for (String name : byPrefix.getOrDefault(hash, List.of())) {
                    if (text.startsWith(name, i + 1 - PREFIX)) {
                        return true;
                    }
                }
            }
        }
        for (String name : searched) {
            if (text.contains(name)) {
                return true;
            }
        }
        return false;
    }

    /** Keeps five bits of each of the last three characters. */
    private static int roll(int hash, int next) {
        return ((hash << 5) | (next & 31)) & MASK;
    }
}
