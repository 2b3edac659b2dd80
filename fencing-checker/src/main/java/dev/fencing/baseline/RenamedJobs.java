package dev.fencing.baseline;

import dev.fencing.rule.CallPaths;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Recognises jobs that were renamed or moved. A job is the same if two of three things are: its name, its trigger and
 * its writes. A new name must keep the class or the method, because unrelated jobs often share a trigger and a write.
 * The old job must be gone, and neither may have another such partner.
 */
final class RenamedJobs {

    /** @param writes how often it reaches each statement */
    private record Job(List<String> id, BaselineEntry first, Map<String, Long> writes) {

        static Job of(List<BaselineEntry> entries) {
            return new Job(
                    job(entries.get(0)),
                    entries.get(0),
                    entries.stream()
                            .collect(Collectors.groupingBy(
                                    BaselineEntry::fingerprint, Collectors.summingLong(BaselineEntry::count))));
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
            return first.owner().evidence().equals(Occurrences.shortened(other.evidence()))
                    && (own[0].equals(names[0])
                            || (own.length == names.length && (own.length == 1 || own[1].equals(names[1]))));
        }

        boolean hasTriggerOf(Job old) {
            return first.owner().evidence().equals(old.first.owner().evidence());
        }

        /** A further write does not make it another job, and is reported on its own. */
        boolean hasWritesOf(Job old) {
            return writes.keySet().containsAll(old.writes.keySet());
        }
    }

    private RenamedJobs() {}

    /** Returns the file and the name of an entry's job. */
    static List<String> job(BaselineEntry entry) {
        return List.of(entry.path(), entry.owner().job());
    }

    /** Returns today's job for each accepted one that has been recognised elsewhere. */
    static Map<List<String>, List<String>> find(
            Map<List<String>, List<BaselineEntry>> accepted, List<Occurrence> found, SourceView view) {
        Map<List<String>, List<BaselineEntry>> current = found.stream()
                .map(Occurrence::entry)
                .filter(each -> each.owner().isJob())
                .collect(Collectors.groupingBy(RenamedJobs::job));
        List<Job> added = jobs(current, accepted.keySet());
        if (added.isEmpty()) {
            return Map.of();
        }
        // An old job's method may still be declared: with other parameters, or as a helper of the job that replaces it.
        Set<List<String>> redeclared = found.stream()
                .filter(each -> each.entry().owner().isJob() && !accepted.containsKey(job(each.entry())))
                .flatMap(each -> each.path().stream())
                .flatMap(each -> CallPaths.chain(each.entry(), each.write()).stream())
                .map(each -> List.of(each.at().path(), each.member()))
                .collect(Collectors.toSet());
        List<Job> gone = jobs(accepted, current.keySet()).stream()
                .filter(each -> view.hasLostJob(each.first()) || redeclared.contains(method(each)))
                .toList();
        Map<List<String>, List<String>> renamed = new HashMap<>();
        pair(gone, added, renamed, (old, job) -> job.hasNameOf(old) && job.hasTriggerOf(old) && job.hasWritesOf(old));
        pair(gone, added, renamed, (old, job) -> job.hasNameOf(old) && (job.hasTriggerOf(old) || job.hasWritesOf(old)));

        Map<List<String>, CallPaths.Job> declared = found.stream()
                .collect(Collectors.toMap(each -> job(each.entry()), Occurrence::job, (one, other) -> one));
        Function<Job, CallPaths.Job> today = job -> Objects.requireNonNull(declared.get(job.id()));
        // The old job may have been renamed and fenced.
        BiPredicate<Job, Job> isTie =
                (old, job) -> today.apply(job).fenced().stream().anyMatch(old::mayBe);
        BiPredicate<Job, Job> isRenamed = (old, job) -> old.mayBe(today.apply(job)) && !isTie.test(old, job);
        pair(gone, added, renamed, (old, job) -> job.writes().equals(old.writes()) && isRenamed.test(old, job));
        pair(gone, added, renamed, (old, job) -> job.hasWritesOf(old) && isRenamed.test(old, job));
        pair(
                gone,
                added,
                renamed,
                (old, job) -> job.hasPlaceOf(old)
                        && today.apply(job).isAlone()
                        && !isTie.test(old, job)
                        && added.stream()
                                .noneMatch(other ->
                                        !other.equals(job) && other.hasWritesOf(old) && isRenamed.test(old, other)));
        return renamed;
    }

    private static List<String> method(Job job) {
        return List.of(job.first().path(), job.first().owner().method());
    }

    private static List<Job> jobs(Map<List<String>, List<BaselineEntry>> all, Set<List<String>> except) {
        return all.entrySet().stream()
                .filter(each -> !except.contains(each.getKey()))
                .map(each -> Job.of(each.getValue()))
                .toList();
    }

    private static void pair(
            List<Job> gone, List<Job> added, Map<List<String>, List<String>> renamed, BiPredicate<Job, Job> same) {
        Collection<List<String>> taken = new HashSet<>(renamed.values());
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
