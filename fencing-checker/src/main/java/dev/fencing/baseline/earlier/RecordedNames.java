package dev.fencing.baseline.earlier;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.EntryHashes;
import dev.fencing.baseline.SourceView;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.Finding;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.EntityName;
import dev.fencing.sql.tables.TableName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the table names and fingerprints that a baseline has in the place of today's. */
public final class RecordedNames {

    private final Set<String> recorded;
    private final Set<String> fingerprints;
    private final SourceView view;
    private final Map<String, String> tables = new HashMap<>();

    public RecordedNames(Baseline baseline, SourceView view) {
        this.recorded = baseline.entries().stream().map(BaselineEntry::table).collect(Collectors.toSet());
        this.fingerprints =
                baseline.entries().stream().map(BaselineEntry::fingerprint).collect(Collectors.toSet());
        this.view = view;
    }

    public boolean has(String fingerprint) {
        return fingerprints.contains(fingerprint);
    }

    /** Returns the baseline's fingerprints for the {@link EarlierFindings} of a finding. */
    public Stream<String> fingerprints(String table, Finding at) {
        if (fingerprints.isEmpty() || at.identity().statement().isEmpty()) {
            return Stream.empty();
        }
        return EarlierFindings.of(at).stream()
                .map(earlier -> EntryHashes.of(table(table), earlierHash(at, earlier)))
                .filter(fingerprints::contains);
    }

    private static String earlierHash(Finding at, Finding earlier) {
        String sql = earlier.identity().statement().orElseThrow().hash();
        CodeSummary code =
                at.identity().code().filter(each -> !each.hash().isEmpty()).orElse(null);
        if (code == null) {
            return StatementDigest.of(Stream.of(earlier.rule().id(), at.table().orElse(""), sql))
                    .hash();
        }
        Stream<String> parts =
                Stream.concat(Stream.of(sql), code.computed().stream()).distinct();
        return earlier.identity().statement().equals(at.identity().statement())
                ? code.hash()
                : StatementDigest.of(parts).hash();
    }

    /** Returns the name under which the baseline has a table. */
    public String table(String table) {
        return recorded.isEmpty() || recorded.contains(table)
                ? table
                : tables.computeIfAbsent(table, this::withOtherPrefix);
    }

    /**
     * Releases up to 0.7.0 did not know the table prefix of MyBatis-Plus, and recorded the name without it. javac does
     * not know a prefix that a later module sets.
     */
    private String withOtherPrefix(String table) {
        Set<String> declared = new HashSet<>();
        Set<String> plain = new HashSet<>();
        for (Declarations each : view.declarations()) {
            for (TableName name : each.names()) {
                declared.add(name.toString());
                each.entity(name)
                        .filter(entity -> entity.kind() == EntityName.Kind.PREFIXED
                                && name.toString().equals(table))
                        .ifPresent(entity -> plain.add(entity.table().lowerCase()));
            }
        }
        return recorded.stream()
                .filter(each -> !declared.contains(each))
                .filter(each -> view.isOneModule() ? plain.stream().anyMatch(each::endsWith) : plain.contains(each))
                .min(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .orElse(table);
    }
}
