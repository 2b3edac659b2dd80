package dev.fencing.input.java;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;

/** Lets the programs of a build that read the same module parse it once. */
public final class SharedTrees {

    private final Map<OptionalInt, SourceParser> byRelease = new HashMap<>();

    SourceParser parser(OptionalInt release) {
        return byRelease.computeIfAbsent(release, SourceParser::new);
    }
}
