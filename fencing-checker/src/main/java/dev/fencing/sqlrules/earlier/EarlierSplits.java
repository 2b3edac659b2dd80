package dev.fencing.sqlrules.earlier;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Reading;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.Tokens;
import dev.fencing.sqlrules.parse.Digests;
import dev.fencing.sqlrules.parse.Extent;
import dev.fencing.sqlrules.parse.ParsedScript;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Hashes the writes of a file as earlier releases split it, so that their baselines still match. */
public final class EarlierSplits {

    private final Supplier<Stream<SqlSource>> sources;
    private @Nullable Map<Integer, List<String>> hashes;

    private EarlierSplits(Supplier<Stream<SqlSource>> sources) {
        this.sources = sources;
    }

    /** Adds the former parts of a text to its dialect. They are read once, and only if the text has a finding. */
    public static Dialect addTo(Dialect dialect, Supplier<Stream<SqlSource>> sources) {
        return dialect instanceof Reading reading ? reading.withEarlierHashes(new EarlierSplits(sources)::at) : dialect;
    }

    private synchronized List<String> at(int start) {
        if (hashes == null) {
            Map<Integer, List<String>> found = new HashMap<>();
            sources.get().forEach(source -> read(ParsedScript.of(source, 0), found));
            hashes = found;
        }
        return hashes.getOrDefault(start, List.of());
    }

    private static void read(ParsedScript script, Map<Integer, List<String>> found) {
        Digests digests = new Digests(script);
        Consumer<Tokens> add = extent -> found.computeIfAbsent(ParsedScript.start(extent), start -> new ArrayList<>())
                .add(digests.of(Extent.of(extent)).hash());
        EarlierExtents.forEach(script.sql(), statement -> true, add);
        script.forEachStep(step -> {
            step.writes().forEach(write -> add.accept(step.statement().extentOf(write)));
            step.changes().forEach(change -> add.accept(change.at()));
        });
    }
}
