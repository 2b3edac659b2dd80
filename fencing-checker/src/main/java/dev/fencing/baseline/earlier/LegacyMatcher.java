package dev.fencing.baseline.earlier;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.Fingerprint;
import dev.fencing.baseline.Fingerprints;
import dev.fencing.baseline.JavaTokens;
import dev.fencing.baseline.Occurrence;
import dev.fencing.baseline.PathIdentity;
import dev.fencing.baseline.SourceView;
import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import dev.fencing.finding.Rule;
import dev.fencing.sql.syntax.StatementDigest;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matches findings against entries of versions 1 and 2, exactly as the releases that wrote them did. Each match uses up
 * one count of its entry.
 *
 * <p>A finding about call paths is suppressed if each of its {@linkplain PathIdentity writes and jobs} is. Releases up
 * to 0.3.0 recorded the statement at which they showed a finding, and each showed it at another place on the path. Such
 * an entry therefore suppresses every path through its statement.
 */
public final class LegacyMatcher {

    private static final int V1 = 1;
    private static final int V2 = 2;

    private static final List<Rule> ERRORS = List.of(Rule.UnfencedWrite, Rule.UnverifiableWrite, Rule.IndirectWrite);

    private static final Pattern BUILDERS =
            Pattern.compile("baomidou|(?:Update|Query)Wrapper|lambdaUpdate|mybatis\\.dynamic");

    private record Place(String path, int start) {}

    /** A {@link Place} or a {@link PathIdentity.Key}, with the rules whose entries it has asked for. */
    private record Request(Record asker, List<Rule> rules) {}

    private final SourceView view;
    private final Map<BaselineEntry.Key, Integer> unused = new HashMap<>();
    private final Map<String, List<BaselineEntry>> byPath;
    private final Map<String, List<BaselineEntry>> byFileName;
    private final Map<String, List<BaselineEntry>> byWrite;
    private final Map<BaselineEntry.Key, BaselineEntry> byKey = new HashMap<>();
    private final Set<String> legacyPaths = new HashSet<>();
    private final UnaryOperator<String> names;
    private final Function<CallPaths.Place, Fingerprints> files;
    private final Map<String, Fingerprints> ownFiles = new HashMap<>();

    /** The entries of the findings that are not about paths. */
    private final Map<Finding, List<BaselineEntry>> accepted = new HashMap<>();

    private final Map<Place, BaselineEntry> listedPlaces = new HashMap<>();

    /** The entries that accept more than an entry of today can, or whose job or write is out of view. */
    private final Set<BaselineEntry> kept = new HashSet<>();

    /** The entry that each place or identity has used up, because many paths ask about the same one. */
    private final Map<Request, Optional<BaselineEntry>> taken = new HashMap<>();

    public LegacyMatcher(
            Baseline baseline,
            UnaryOperator<String> names,
            Function<CallPaths.Place, Fingerprints> files,
            SourceView view) {
        this.view = view;
        this.files = files;
        this.names = names;
        this.byPath = baseline.entries().stream().collect(Collectors.groupingBy(BaselineEntry::path));
        this.byFileName = baseline.entries().stream()
                .collect(Collectors.groupingBy(
                        each -> each.path().substring(each.path().lastIndexOf('/') + 1)));
        this.byWrite = baseline.entries().stream()
                .collect(Collectors.groupingBy(each -> each.fingerprint().replaceFirst("@.*", "")));
        for (BaselineEntry entry : baseline.entries()) {
            unused.put(entry.key(), entry.count());
            byKey.put(entry.key(), entry);
            if (entry.version() == V1) {
                legacyPaths.add(entry.path());
            }
        }
    }

    /**
     * Looks for the entries of some findings. Equal statements compete for one entry, so the places at which a finding
     * was most likely recorded are served first: its own, then the ends of its paths, then the others.
     */
    public void match(List<Fingerprint> findings) {
        if (byKey.isEmpty()) {
            return;
        }
        findings.forEach(this::takeOwn);
        List<PathIdentity> identities = findings.stream()
                .map(Fingerprint::finding)
                .flatMap(finding ->
                        finding.evidence().paths().stream().flatMap(paths -> PathIdentity.of(finding, paths).stream()))
                .toList();
        for (PathIdentity each : identities) {
            each.write().indirection().ifPresent(how -> how.setUps().forEach(this::isListed));
            List<CallPaths.Place> toWrite = each.write().calls();
            at(Stream.of(each.entry().first(), toWrite.get(toWrite.size() - 1)), rules(each.finding()));
        }
        identities.forEach(this::entries);
    }

    public boolean accepts(Occurrence occurrence) {
        return !byKey.isEmpty() && !entries(occurrence).isEmpty();
    }

    /** Whether an accepted occurrence can get an entry in today's form in place of its old ones. */
    public boolean isConvertible(Occurrence occurrence) {
        return Collections.disjoint(entries(occurrence), kept);
    }

    /** Keeps the unchecked entries that may also accept something that is out of view. */
    public void keepUnless(Predicate<BaselineEntry> checked) {
        Set<BaselineEntry> exact = new HashSet<>();
        accepted.forEach((finding, entries) -> {
            if (!view.mayLackJobs()
                    || finding.identity().code().flatMap(CodeSummary::jobs).isEmpty()) {
                exact.addAll(entries);
            }
        });
        byKey.values().stream()
                .filter(each -> !checked.test(each))
                .filter(each -> unused(each) > 0 || !(PathIdentity.isOne(each.fingerprint()) || exact.contains(each)))
                .forEach(kept::add);
    }

    public boolean isKept(BaselineEntry entry) {
        return kept.contains(entry);
    }

    /** Asking again about a path uses up nothing more. */
    private List<BaselineEntry> entries(Occurrence occurrence) {
        return occurrence
                .path()
                .map(this::entries)
                .orElseGet(() -> accepted.getOrDefault(occurrence.finding().finding(), List.of()));
    }

    /** Keeps the entries for the place at which a statement is set up, and returns whether there are any. */
    public boolean isListed(CallPaths.Write setUp) {
        if (byKey.isEmpty()) {
            return false;
        }
        BaselineEntry own = listedPlaces.get(place(setUp.write().at()));
        if (own != null) {
            kept.add(own);
            return true;
        }
        return !keep(byWrite.getOrDefault(PathIdentity.hash(setUp, files), List.of()))
                        .isEmpty()
                || !keep(at(Stream.of(setUp.write()), ERRORS)).isEmpty();
    }

    /** Takes the entry for the place at which a finding is shown. */
    private void takeOwn(Fingerprint fingerprint) {
        Finding finding = fingerprint.finding();
        Optional<BaselineEntry> entry = takeInAnyReading(fingerprint)
                .or(() -> takeOfKotlinString(finding))
                .or(() -> takeAsUnverifiable(fingerprint))
                .or(() -> finding.evidence().paths().isEmpty()
                                && finding.identity().statement().isPresent()
                                && wasMisread(
                                        finding, finding.identity().statement().get(), fingerprint.text())
                        ? takeByLine(
                                names.apply(finding.path()),
                                List.of(finding.rule(), Rule.MissingEpochPredicate, Rule.UnverifiableWrite),
                                fingerprint.line(),
                                "")
                        : Optional.empty());
        if (finding.evidence().paths().isPresent()) {
            entry.ifPresent(each -> taken.put(new Request(place(finding), rules(finding)), entry));
        } else if (entry.isPresent()) {
            accepted.put(finding, List.of(entry.get()));
            listedPlaces.put(place(finding), entry.get());
            // The entry of a foreign key stands for all writes through it, including later ones.
            finding.evidence()
                    .indirection()
                    .filter(Indirection.FollowedLink.class::isInstance)
                    .ifPresent(any -> kept.add(entry.get()));
        }
    }

    private Optional<BaselineEntry> takeInAnyReading(Fingerprint fingerprint) {
        String path = fingerprint.finding().path();
        if (!byPath.containsKey(names.apply(path))) {
            return Optional.empty();
        }
        Fingerprints file = ownFiles.computeIfAbsent(path, key -> new Fingerprints(path, fingerprint.text()));
        for (Finding earlier : EarlierFindings.of(fingerprint.finding())) {
            Optional<BaselineEntry> entry = take(file.of(earlier));
            if (entry.isPresent()) {
                return entry;
            }
        }
        return Optional.empty();
    }

    /** Releases up to 0.7.0 could not read the name of a table after {@code {h-schema}}. */
    private Optional<BaselineEntry> takeAsUnverifiable(Fingerprint fingerprint) {
        Finding finding = fingerprint.finding();
        boolean mayBeListed = finding.evidence().paths().isEmpty()
                && finding.identity()
                        .statement()
                        .filter(sql -> sql.text().contains("{h-"))
                        .isPresent();
        return mayBeListed
                ? take(new Fingerprints(finding.path(), fingerprint.text()).of(finding.as(Rule.UnverifiableWrite)))
                : Optional.empty();
    }

    /** Without its classes, a Kotlin string is reported for what its SQL lacks, and not for where it runs. */
    private Optional<BaselineEntry> takeOfKotlinString(Finding finding) {
        if (!finding.path().endsWith(".kt")
                || finding.rule() != Rule.UnfencedWrite
                || finding.identity().statement().isEmpty()
                || finding.evidence().paths().isPresent()) {
            return Optional.empty();
        }
        Fingerprints file = new Fingerprints(finding.path(), "");
        return Stream.of(Rule.values())
                .flatMap(rule ->
                        take(
                                names.apply(finding.path()),
                                rule,
                                file.of(finding.as(rule)).current(),
                                V2)
                                .stream())
                .findFirst();
    }

    /** Returns how many of an entry's findings have not been matched. */
    public int unused(BaselineEntry entry) {
        return unused.getOrDefault(entry.key(), 0);
    }

    private List<BaselineEntry> entries(PathIdentity identity) {
        List<Rule> rules = rules(identity.finding());
        String path = names.apply(identity.path());
        String hash = identity.hash(files);
        Optional<BaselineEntry> listed = once(
                identity.key(),
                rules,
                () -> rules.stream()
                        .flatMap(rule -> take(path, rule, hash + identity.origin(), V2).stream())
                        .findFirst()
                        .or(() -> identity.write().sql().isPresent()
                                        && wasMisread(
                                                identity.write().write().at(),
                                                identity.write().sql().get(),
                                                identity.write().write().text())
                                ? takeByLine(path, rules, identity.text(), identity.origin())
                                : Optional.empty()));
        if (listed.isPresent()) {
            return List.of(listed.get());
        }
        List<BaselineEntry> onPath = onPath(identity, rules);
        if (onPath.isEmpty()) {
            return outOfView(identity, path, hash);
        }
        // The job has no name here, so its entry cannot be rewritten.
        return identity.entry().origin() == CallPaths.Origin.UNSEEN ? keep(onPath) : onPath;
    }

    /** Returns the rules whose entries may suppress a finding about paths. */
    private static List<Rule> rules(Finding finding) {
        return finding.rule() == Rule.UnknownEntryPoint
                ? Stream.concat(Stream.of(Rule.UnknownEntryPoint), ERRORS.stream())
                        .toList()
                : ERRORS;
    }

    private static Place place(Finding finding) {
        return new Place(finding.path(), finding.start());
    }

    /** Asks about every place, so that no entry on the path is called stale. */
    private List<BaselineEntry> onPath(PathIdentity identity, List<Rule> rules) {
        CallPaths.Entry entry = identity.entry();
        CallPaths.Write write = identity.write();
        return at(
                Stream.of(entry.calls(), write.calls(), entry.others(), write.others())
                        .flatMap(List::stream),
                rules);
    }

    private List<BaselineEntry> at(Stream<CallPaths.Place> places, List<Rule> rules) {
        return places.filter(place -> !place.isCompiled()
                        && byPath.containsKey(names.apply(place.at().path())))
                .flatMap(place -> once(place(place.at()), rules, () -> take(place, rules)).stream())
                .toList();
    }

    /** javac may see only one end of a path whose entry was recorded for the whole build. The other end is trusted. */
    private List<BaselineEntry> outOfView(PathIdentity identity, String path, String hash) {
        CallPaths.Place write = identity.write().write();
        if (!write.isCompiled()) {
            return identity.entry().origin() == CallPaths.Origin.UNSEEN
                            || (view.isOneModule() && identity.entry().uncalled())
                    ? keep(byWrite.getOrDefault(hash, List.of()))
                    : List.of();
        }
        String file = write.type().replaceFirst("^(?:[^A-Z][^.]*\\.)*([^.$]*).*", "$1") + ".java";
        Stream<BaselineEntry> atWrite = byFileName.getOrDefault(file, List.of()).stream()
                .filter(each -> !identity.isOfJob() || !PathIdentity.isOne(each.fingerprint()));
        Stream<BaselineEntry> ofJob = byPath.getOrDefault(path, List.of()).stream()
                .filter(each -> identity.isOfJob() && each.fingerprint().endsWith(identity.origin()));
        return keep(Stream.concat(atWrite, ofJob).toList());
    }

    /** Keeps entries as they are, and returns them. */
    private List<BaselineEntry> keep(List<BaselineEntry> entries) {
        entries.stream().filter(kept::add).forEach(entry -> unused.put(entry.key(), 0));
        return entries;
    }

    /**
     * Takes an entry for a place or identity, unless it has one already. That of a warning does not do for an error.
     */
    private Optional<BaselineEntry> once(Record what, List<Rule> rules, Supplier<Optional<BaselineEntry>> take) {
        return taken.getOrDefault(new Request(what, ERRORS), Optional.empty())
                .or(() -> taken.computeIfAbsent(new Request(what, rules), key -> take.get()));
    }

    /**
     * Takes the entry of a finding that was shown at a place. Its rule, table and SQL depend on the release that wrote
     * it, so if no fingerprint matches, the recorded line decides.
     */
    private Optional<BaselineEntry> take(CallPaths.Place place, List<Rule> rules) {
        Finding at = place.at();
        Fingerprints file = files.apply(place);
        String line = file.of(at).line();
        // Releases up to 0.4.0 reported a statement that they could not parse instead of its paths.
        return Stream.concat(Stream.of(at.rule(), Rule.UnparsableSql), rules.stream())
                .flatMap(rule -> take(file.of(at.as(rule))).stream())
                .findFirst()
                .or(() -> takeByLine(names.apply(at.path()), rules, line, ""));
    }

    /**
     * Whether release 0.5.0 may have hashed other SQL for a statement. It misread the raw text and some steps of
     * builders, did not know the columns of jOOQ's Kotlin tables, and garbled emoji in Kotlin.
     */
    private static boolean wasMisread(Finding at, StatementDigest sql, String file) {
        Predicate<String> has = file::contains;
        if (at.path().endsWith(".kt")
                && (has.test("jooq") || file.codePoints().anyMatch(Character::isSupplementaryCodePoint))) {
            return true;
        }
        boolean hasBuilder =
                BUILDERS.matcher(file).find() || (!sql.complete() && (has.test("jooq") || has.test("querydsl")));
        return hasBuilder
                && (at.path().endsWith(".kt")
                        || (at.path().endsWith(".java") && !new JavaTokens(file).isLiteral(at.start())));
    }

    /** @param origin the job of an entry about paths, or nothing for another entry */
    private Optional<BaselineEntry> takeByLine(String path, List<Rule> rules, String line, String origin) {
        return byPath.getOrDefault(path, List.of()).stream()
                .filter(each -> each.text().equals(line)
                        && each.fingerprint().replaceFirst("^[^@]*", "").equals(origin))
                .flatMap(each -> rules.stream()
                        .filter(rule -> rule.id().equals(each.rule()))
                        .flatMap(rule -> take(each.path(), rule, each.fingerprint(), each.version()).stream()))
                .findFirst();
    }

    private Optional<BaselineEntry> take(Fingerprint finding) {
        String path = names.apply(finding.finding().path());
        return take(path, finding.finding().rule(), finding.current(), V2)
                .or(() -> !legacyPaths.contains(path)
                        ? Optional.empty()
                        : LegacyFingerprints.candidates(finding.finding(), finding.text()).entrySet().stream()
                                .flatMap(each -> take(path, each.getValue(), each.getKey(), V1).stream())
                                .findFirst());
    }

    private Optional<BaselineEntry> take(String path, Rule rule, String hash, int version) {
        BaselineEntry.Key key = new BaselineEntry(path, rule.id(), hash, 1, "", version).key();
        int remaining = unused.getOrDefault(key, 0);
        if (remaining == 0) {
            return Optional.empty();
        }
        unused.put(key, remaining - 1);
        return Optional.ofNullable(byKey.get(key));
    }
}
