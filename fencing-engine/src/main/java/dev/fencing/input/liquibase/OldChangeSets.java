package dev.fencing.input.liquibase;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.format.TextFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tells which changeSets existed when Fencing generated a changelog. Liquibase runs every changeSet that it has not
 * recorded, so one that was added later runs after that changelog in an existing database, wherever it stands.
 *
 * <p>A generated changelog lists the changeSets that no earlier one lists, in comments such as {@code -- fencing:old 5
 * db/stock.sql ann:1 ann:2}, where 5 is the number in its own ids. They precede its first changeSet, and so are part of
 * no checksum. The list is not limited to writes, because a later release may find a write where this one finds none. A
 * generated changelog without a list has a number that is one more than the count of changeSets at the time.
 */
final class OldChangeSets {

    private static final Pattern GENERATED =
            Pattern.compile("fencing:(\\d{1,9})-(?:counter|tables|guards|mode|index)-\\w+");
    private static final Pattern LINE = Pattern.compile("(?m)^--[ \\t]*+fencing:old[ \\t]++(\\d{1,9})\\b(.*+)");

    /** A changelog that Fencing has generated. Several may have been moved into one file. */
    private record Generated(String path, int number) {}

    /** A list's path of a changelog, and the list's place among all lists. */
    private record Entry(String path, int list) {}

    private final List<ChangeSet> changeSets;
    private final InputLedger ledger;

    /** The place of each generated changelog that has a list. */
    private final Map<Generated, Integer> lists = new HashMap<>();

    private final Map<String, List<Entry>> entriesById = new HashMap<>();
    private final Map<String, List<ChangeSet>> setsById;
    private final Map<Generated, Optional<MigrationStep.Overtaking>> doubts = new HashMap<>();

    /** For each changeSet, the place of the first list that was generated while it existed. */
    private final List<Integer> ages = new ArrayList<>();

    /** @param changeSets those that are not ignored, in the order in which a fresh database runs them */
    OldChangeSets(List<ChangeSet> changeSets, InputLedger ledger) {
        this.changeSets = changeSets;
        this.ledger = ledger;
        this.setsById = changeSets.stream().collect(Collectors.groupingBy(ChangeSet::id));
        List<Integer> listsBefore = new ArrayList<>();
        for (ChangeSet set : changeSets) {
            Optional<Generated> generated = generated(set);
            int place = generated.map(lists::get).orElse(lists.size());
            listsBefore.add(place);
            generated
                    .filter(each -> !doubts.containsKey(each))
                    .ifPresent(each -> doubts.put(
                            each, readList(each, set.file(), place) ? Optional.empty() : insertedBefore(each, set)));
        }
        for (int i = 0; i < changeSets.size(); i++) {
            ChangeSet set = changeSets.get(i);
            ages.add(isListable(set) ? firstList(set) : listsBefore.get(i));
        }
    }

    /** Returns the steps, one for each changeSet, as a fresh database runs them. */
    List<MigrationStep> fresh(List<MigrationStep> steps) {
        List<MigrationStep> marked = new ArrayList<>(steps);
        Optional<MigrationStep.Overtaking> doubt = Optional.empty();
        for (int i = steps.size() - 1; i >= 0; i--) {
            // What overtakes the generated changelog may also overtake an epoch column that was added by hand.
            doubt = generated(changeSets.get(i)).map(doubts::get).orElse(doubt);
            marked.set(i, doubt.map(steps.get(i)::with).orElse(steps.get(i)));
        }
        return marked;
    }

    /** Returns the steps as a database runs them that got each generated changelog when it was new, if that differs. */
    Optional<List<MigrationStep>> deployed(List<MigrationStep> steps) {
        List<Integer> order = IntStream.range(0, steps.size())
                .boxed()
                .sorted(Comparator.comparing(ages::get))
                .toList();
        if (IntStream.range(0, order.size()).allMatch(i -> order.get(i) == i)) {
            return Optional.empty();
        }
        List<MigrationStep> fresh = fresh(steps);
        return Optional.of(order.stream()
                .map(i -> generated(changeSets.get(i))
                        .filter(lists::containsKey)
                        .map(generated -> fresh.get(i).with(addedLater(generated)))
                        .orElse(fresh.get(i)))
                .toList());
    }

    /** Returns the ids that the next generated changelog must list, by the path of their changelog. */
    Map<String, Set<String>> unlisted() {
        Map<String, Set<String>> ids = new LinkedHashMap<>();
        for (int i = 0; i < changeSets.size(); i++) {
            ChangeSet set = changeSets.get(i);
            if (isListable(set) && ages.get(i) == lists.size()) {
                ids.computeIfAbsent(listedPath(set), any -> new TreeSet<>()).add(escaped(set.id()));
            }
        }
        return ids;
    }

    private boolean readList(Generated generated, TextFile file, int place) {
        Matcher line = LINE.matcher(file.text());
        while (line.find()) {
            if (Integer.parseInt(line.group(1)) == generated.number()) {
                lists.put(generated, place);
                List<String> words = List.of(line.group(2).strip().split("\\s+", -1));
                words.stream()
                        .skip(1)
                        .forEach(id -> entriesById
                                .computeIfAbsent(id, any -> new ArrayList<>())
                                .add(new Entry(words.get(0), place)));
            }
        }
        return lists.containsKey(generated);
    }

    /** Like Liquibase, this takes a changeSet for a new one if its file has moved without a {@code logicalFilePath}. */
    private int firstList(ChangeSet set) {
        Optional<String> logical = set.logicalPath().map(OldChangeSets::escaped);
        // Where the class path begins depends on the options of a run.
        String real = escaped(set.file().file().toString().replace('\\', '/'));
        return entriesById.getOrDefault(escaped(set.id()), List.of()).stream()
                .filter(entry -> logical.map(entry.path()::equals)
                        .orElseGet(() -> real.endsWith("/" + entry.path())
                                && !isTooShort(entry, set)
                                && !isOfAnother(entry, set)))
                .mapToInt(Entry::list)
                .min()
                .orElse(lists.size());
    }

    /**
     * Whether an entry lacks a part of the path on a known class path. It then was a logical path, which the file has
     * lost.
     */
    private boolean isTooShort(Entry entry, ChangeSet set) {
        List<String> paths = ledger.project().resources().stream()
                .filter(directory -> set.file().file().startsWith(directory.path()))
                .map(directory ->
                        escaped(ReportPath.of(directory.path(), set.file().file())))
                .toList();
        return !paths.isEmpty() && paths.stream().noneMatch(entry.path()::endsWith);
    }

    /** Whether an entry names only the end of this changeSet's path, and the whole path of another. */
    private boolean isOfAnother(Entry entry, ChangeSet set) {
        return !listedPath(set).equals(entry.path())
                && setsById.getOrDefault(set.id(), List.of()).stream()
                        .map(this::listedPath)
                        .anyMatch(entry.path()::equals);
    }

    private String listedPath(ChangeSet set) {
        return escaped(set.logicalPath().orElseGet(() -> pathOf(set.file())));
    }

    private Optional<MigrationStep.Overtaking> insertedBefore(Generated generated, ChangeSet first) {
        // The number included those with runOrder="last", and counted a changelog once however often it was included.
        long count = changeSets.stream()
                .filter(set -> set.inFirstInclude() && (set.position() < first.position() || set.runOrder() < 0))
                .count();
        return count < generated.number()
                ? Optional.empty()
                : Optional.of(new MigrationStep.Overtaking(
                        false,
                        "A changeSet was added before " + generated.path()
                                + " after that was generated, and it may be this one.",
                        "If this changeSet is new, move it after that changelog. If every database ran it before that"
                                + " changelog, add this finding to the baseline."));
    }

    private static MigrationStep.Overtaking addedLater(Generated generated) {
        return new MigrationStep.Overtaking(
                true,
                "Its changeSet was added after " + generated.path()
                        + " was generated, so an existing database runs it afterwards.",
                "If every database runs this changeSet first, add it to the lines \"-- fencing:old "
                        + generated.number() + " FILE AUTHOR:ID\" at the top of that file, which are in no checksum.");
    }

    /** Returns the path by which Liquibase usually knows a changelog. */
    private String pathOf(TextFile file) {
        return ledger.project().resources().stream()
                .filter(directory -> file.file().startsWith(directory.path()))
                .findFirst()
                .map(directory -> ReportPath.of(directory.path(), file.file()))
                .orElseGet(() -> ReportPath.of(ledger.project().folder(), file.file()))
                .replaceFirst("^(?:\\.\\./|/)++", "");
    }

    /** A changelog's own preconditions have no id, and Liquibase does not record them. */
    private static boolean isListable(ChangeSet set) {
        return generated(set).isEmpty() && set.node().value("id").isPresent();
    }

    private static Optional<Generated> generated(ChangeSet set) {
        return Optional.of(GENERATED.matcher(set.id()))
                .filter(Matcher::matches)
                .map(id -> new Generated(set.file().path(), Integer.parseInt(id.group(1))));
    }

    /** Makes a name one word, which means the same in every encoding and holds no property. */
    private static String escaped(String name) {
        StringBuilder word = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c > ' ' && c <= '~' && "%$@".indexOf(c) < 0) {
                word.append(c);
            } else {
                word.append("%%%04X".formatted((int) c));
            }
        }
        return word.toString();
    }
}
