package dev.fencing.runtime.internal.job;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.WorkerColumn;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The jobs of this instance whose runs are resumed, whichever instance has begun them. */
public record DeclaredJobs(List<Job> jobs) {

    /**
     * One such job.
     *
     * @param name empty if the job has many names, such as one for each tenant
     */
    public record Job(JobSpec spec, Timer timer, Optional<JobId> name, Predicate<String> mayHaveName) {}

    static final DeclaredJobs NONE = new DeclaredJobs(List.of());

    /** Whether the name is watched all the time. Other names are found when their leases have expired. */
    boolean isConstant(JobId name) {
        return jobs.stream().anyMatch(job -> job.name().equals(Optional.of(name)));
    }

    boolean hasFamilies() {
        return jobs.stream().anyMatch(job -> job.name().isEmpty());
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
                        .map(DeclaredJobs::reporter);
    }

    /** Returns a job of the same application that has begun no run. */
    private static Standby reporter(Job job) {
        WorkerColumn.Owner nobody = new WorkerColumn.Owner(job.spec().owner().application(), "", "");
        return new Standby(job.spec().declaredAs("", nobody), job.timer(), Optional.empty());
    }

    private List<Job> named(JobId name) {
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
