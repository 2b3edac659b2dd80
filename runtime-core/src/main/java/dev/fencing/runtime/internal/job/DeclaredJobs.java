package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.WorkerColumn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Jobs that this instance has. */
public record DeclaredJobs(List<Job> jobs) {

    /**
     * One such job.
     *
     * @param name empty if the job has many names, such as one for each tenant
     * @param isRunnable whether an operator may start it
     */
    public record Job(
            JobSpec spec, Timer timer, Optional<JobId> name, Predicate<String> mayHaveName, boolean isRunnable) {

        /** The name as it is written, with its expressions. */
        public String template() {
            return spec.declaredName().orElseThrow();
        }

        /** The text with which all its names begin. */
        public String prefix() {
            return template().split("#\\{", -1)[0];
        }
    }

    static final DeclaredJobs NONE = new DeclaredJobs(List.of());

    /** Whether the name is watched all the time. Other names are found when their leases have expired. */
    boolean isConstant(JobId name) {
        return jobs.stream().anyMatch(job -> job.name().equals(Optional.of(name)));
    }

    DeclaredJobs and(List<Job> more) {
        return new DeclaredJobs(Stream.concat(jobs.stream(), more.stream()).toList());
    }

    public List<String> constantNames() {
        return jobs.stream()
                .flatMap(job -> job.name().stream())
                .map(JobId::toString)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns one job for each name that has an expression. */
    public List<Job> families() {
        Map<String, Job> families = new TreeMap<>();
        jobs.stream().filter(job -> job.name().isEmpty()).forEach(job -> families.putIfAbsent(job.template(), job));
        return List.copyOf(families.values());
    }

    /** Whether a run with an expired lease is one to resume, or one of a job that this release no longer has. */
    boolean isConcernedWith(JobId name, WorkerColumn worker) {
        return !named(name).isEmpty() || (!worker.isReported() && isOfThisApplication(worker));
    }

    /** Returns the job that has begun the row's run, or else one by whose settings the run is reported. */
    Optional<Standby> of(JobId name, LeaseRow row) {
        List<Job> named = named(name);
        Optional<WorkerColumn.Owner> owner = row.worker().run().map(WorkerColumn.Run::owner);
        List<Job> begun = named.stream()
                .filter(job -> row.worker().isBegunBy(job.spec().owner()))
                .toList();
        // Several jobs may have the schedule of a method that has been renamed. The row then fits none of them.
        Optional<Job> own = begun.stream()
                .filter(job -> begun.size() == 1
                        || job.spec()
                                .owner()
                                .method()
                                .equals(owner.orElseThrow().method()))
                .findFirst();
        if (own.isPresent()) {
            return Optional.of(new Standby(own.get().spec(), own.get().timer(), Optional.empty()));
        }
        return (named.isEmpty() && isOfThisApplication(row.worker()) ? jobs : named)
                .stream()
                        .findFirst()
                        .filter(job -> isConstant(name)
                                || owner.isPresent()
                                || row.sinceEnd().compareTo(job.spec().ifHeld().limit()) <= 0)
                        .map(job -> reporter(job, named.isEmpty() ? name.toString() : job.template()));
    }

    /** Returns a job of the same application that has begun no run. */
    private static Standby reporter(Job job, String name) {
        WorkerColumn.Owner nobody = new WorkerColumn.Owner(job.spec().owner().application(), "", "");
        return new Standby(job.spec().declaredAs(name, nobody), job.timer(), Optional.empty());
    }

    public List<Job> named(JobId name) {
        return jobs.stream()
                .filter(job -> job.name()
                        .map(name::equals)
                        .orElseGet(() -> job.mayHaveName().test(name.toString())))
                .toList();
    }

    private boolean isOfThisApplication(WorkerColumn worker) {
        return worker.run().stream()
                .anyMatch(run -> jobs.stream()
                        .anyMatch(job -> job.spec()
                                .owner()
                                .application()
                                .equals(run.owner().application())));
    }
}
