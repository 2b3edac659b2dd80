package dev.fencing.baseline.match;

import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.BaselineEntry.Caller;
import dev.fencing.baseline.EntryHashes;
import dev.fencing.baseline.Occurrence;
import dev.fencing.baseline.SourceView;
import dev.fencing.baseline.earlier.EarlierForms;
import dev.fencing.finding.CallPaths;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognises jobs that were renamed or moved. A job is the same if two of three things are: its name, its trigger and
 * its writes. A new name must keep the class or the method, because unrelated jobs often share a trigger and a write.
 * The old job must be gone, and neither may have another such partner.
 */
final class RenamedJobs {

    /** @param writes how often it reaches each statement, as each release has counted them */
    private record Job(Caller id, BaselineEntry first, List<Map<String, Long>> writes) {

        static Job accepted(List<BaselineEntry> entries) {
            Map<String, Long> writes = count(entries.stream());
            return new Job(entries.get(0).caller(), entries.get(0), List.of(writes));
        }

        static Job found(List<Occurrence> all) {
            Stream<Occurrence> earlier = all.stream()
                    .map(each -> each.earlier().orElse(each))
                    .filter(each -> each.entry().owner().isJob());
            Stream<Occurrence> coarse =
                    all.stream().map(each -> EarlierForms.coarse(each).orElse(each));
            List<Map<String, Long>> writes = Stream.of(all.stream(), earlier, coarse)
                    .map(form -> count(Occurrence.distinct(form).stream().map(Occurrence::entry)))
                    .toList();
            return new Job(all.get(0).entry().caller(), all.get(0).entry(), writes);
        }

        private static Map<String, Long> count(Stream<BaselineEntry> entries) {
            return entries.collect(
                    Collectors.groupingBy(BaselineEntry::fingerprint, Collectors.summingLong(BaselineEntry::count)));
        }

        boolean hasNameOf(Job old) {
            return first.owner().job().equals(old.first.owner().job());
        }

        /** Whether it differs at most in its parameter types, or in the schedule with which it is registered. */
        boolean hasPlaceOf(Job old) {
            return first.path().equals(old.first.path()) && place().equals(old.place());
        }

        private String place() {
            return first.owner().job().replaceFirst("[(#].*", "");
        }

        /** Whether a job has its trigger, and the name of its class or of its method. */
        boolean mayBe(CallPaths.Job other) {
            String[] own = first.owner().method().split("\\.", 2);
            String[] names = other.name().replaceFirst("[(/].*", "").split("\\.", 2);
            return first.owner().evidence().equals(EntryHashes.shortened(other.evidence()))
                    && (own[0].equals(names[0])
                            || (own.length == names.length && (own.length == 1 || own[1].equals(names[1]))));
        }

        boolean hasTriggerOf(Job old) {
            return first.owner().evidence().equals(old.first.owner().evidence());
        }

        /** A further write does not make it another job, and is reported on its own. */
        boolean hasWritesOf(Job old) {
            return old.writes.get(0).keySet().stream()
                    .allMatch(each -> writes.stream().anyMatch(form -> form.containsKey(each)));
        }

        boolean hasOnlyWritesOf(Job old) {
            return writes.containsAll(old.writes);
        }
    }

    private final List<Job> gone;
    private final List<Job> added;
    private final Map<Caller, List<Occurrence>> current;
    private final Map<Caller, Caller> renamed = new HashMap<>();

    private RenamedJobs(List<Job> gone, List<Job> added, Map<Caller, List<Occurrence>> current) {
        this.gone = gone;
        this.added = added;
        this.current = current;
    }

    /** Returns today's job for each accepted one that has been recognised elsewhere. */
    static Map<Caller, Caller> find(
            Map<Caller, List<BaselineEntry>> accepted, List<Occurrence> found, SourceView view) {
        Map<Caller, List<Occurrence>> current = found.stream()
                .filter(each -> each.entry().owner().isJob())
                .collect(Collectors.groupingBy(each -> each.entry().caller()));
        List<List<Occurrence>> added = except(current, accepted.keySet()).toList();
        if (added.isEmpty()) {
            return Map.of();
        }
        // An old job's method may still be declared: with other parameters, or as a helper of the job that replaces it.
        Set<Caller> redeclared = added.stream()
                .flatMap(List::stream)
                .flatMap(each -> each.chain().stream())
                .map(each -> new Caller(each.at().path(), each.member()))
                .collect(Collectors.toSet());
        List<Job> gone = except(accepted, current.keySet())
                .map(Job::accepted)
                .filter(each -> view.hasLostJob(each.first())
                        || redeclared.contains(new Caller(
                                each.first().path(), each.first().owner().method())))
                .toList();
        return new RenamedJobs(gone, added.stream().map(Job::found).toList(), current).find();
    }

    /** The passes, with the strongest evidence first. */
    private Map<Caller, Caller> find() {
        pair(RenamedJobs::hasOnlyMoved);
        pair(RenamedJobs::hasMovedAndChanged);
        pair((old, job) -> job.hasOnlyWritesOf(old) && isRenamed(old, job));
        pair((old, job) -> job.hasWritesOf(old) && isRenamed(old, job));
        pair(this::hasOtherSignature);
        return renamed;
    }

    private static boolean hasOnlyMoved(Job old, Job job) {
        return job.hasNameOf(old) && job.hasTriggerOf(old) && job.hasWritesOf(old);
    }

    private static boolean hasMovedAndChanged(Job old, Job job) {
        return job.hasNameOf(old) && (job.hasTriggerOf(old) || job.hasWritesOf(old));
    }

    private boolean isRenamed(Job old, Job job) {
        return old.mayBe(today(job)) && !isTie(old, job);
    }

    private boolean hasOtherSignature(Job old, Job job) {
        return job.hasPlaceOf(old)
                && today(job).isAlone()
                && !isTie(old, job)
                && added.stream()
                        .noneMatch(other -> !other.equals(job) && other.hasWritesOf(old) && isRenamed(old, other));
    }

    /** Whether the old job may instead have been renamed and fenced. */
    private boolean isTie(Job old, Job job) {
        return today(job).fenced().stream()
                .filter(other -> !other.name().equals(today(job).name()))
                .anyMatch(old::mayBe);
    }

    private CallPaths.Job today(Job job) {
        return Objects.requireNonNull(current.get(job.id())).get(0).job();
    }

    private static <T> Stream<T> except(Map<Caller, T> all, Set<Caller> others) {
        return all.entrySet().stream()
                .filter(each -> !others.contains(each.getKey()))
                .map(Map.Entry::getValue);
    }

    private void pair(BiPredicate<Job, Job> same) {
        Set<Caller> taken = new HashSet<>(renamed.values());
        List<Job> olds =
                gone.stream().filter(each -> !renamed.containsKey(each.id())).toList();
        List<Job> news =
                added.stream().filter(each -> !taken.contains(each.id())).toList();
        for (Job old : olds) {
            List<Job> partners =
                    news.stream().filter(each -> same.test(old, each)).toList();
            if (partners.size() == 1
                    && olds.stream()
                                    .filter(each -> same.test(each, partners.get(0)))
                                    .count()
                            == 1) {
                renamed.put(old.id(), partners.get(0).id());
            }
        }
    }
}
