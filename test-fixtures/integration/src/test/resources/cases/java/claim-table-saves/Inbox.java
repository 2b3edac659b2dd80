import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.data.repository.CrudRepository;

/** Saving a new object enqueues a job only if no row can have its key. */
class Inbox {

    @Entity
    @Table(name = "jobs")
    static class Job {
        @Id UUID id;

        Job() {}

        Job(UUID id) {
            this.id = id;
        }

        static Job fresh() {
            return new Job(UUID.randomUUID());
        }

        void setId(UUID id) {
            this.id = id;
        }
    }

    @Entity
    @Table(name = "tasks")
    static class Task {
        @Id @GeneratedValue Long id;
    }

    /** Spring Data JDBC needs no annotation for the table. */
    record Steps(@org.springframework.data.annotation.Id Long id, String status) {}

    interface Jobs extends CrudRepository<Job, UUID> {}

    interface Tasks extends CrudRepository<Task, Long> {}

    interface StepRows extends CrudRepository<Steps, Long> {}

    Jobs jobs;
    Tasks tasks;
    StepRows steps;
    EntityManager manager;

    void freshKeys(List<String> orders, UUID given) {
        jobs.save(new Job(UUID.randomUUID()));
        jobs.save(Job.fresh());
        jobs.saveAll(orders.stream().map(order -> Job.fresh()).toList());
        orders.stream().map(order -> Job.fresh()).forEach(jobs::save);
        Job job = new Job();
        job.setId(UUID.randomUUID());
        store(job);
        tasks.save(new Task());
        steps.save(new Steps(null, "pending"));
        manager.persist(new Job(given));
    }

    private void store(Job job) {
        jobs.save(job);
    }

    void assignedKeys(UUID given, long number) {
        // expect: UnfencedAcknowledgement
        jobs.save(new Job(given));

        Job job = Job.fresh();
        job.setId(given);
        // expect: UnfencedAcknowledgement
        manager.merge(job);

        List<Job> all = new ArrayList<>();
        all.add(new Job(given));
        // expect: UnfencedAcknowledgement
        jobs.saveAll(all);

        // expect: UnfencedAcknowledgement
        all.forEach(jobs::save);

        Task task = new Task();
        task.id = number;
        // expect: UnfencedAcknowledgement
        tasks.save(task);

        // expect: UnfencedAcknowledgement
        steps.save(new Steps(number, "done"));
    }

    void loaded(long id) {
        // expect: UnfencedAcknowledgement
        steps.save(steps.findById(id).orElseThrow());

        // expect: UnfencedAcknowledgement
        steps.deleteById(id);
    }

    void throughGenericCode(Task task) {
        remove(task);
        add(new Task());
    }

    private <T> void remove(T row) {
        // expect: UnfencedAcknowledgement
        manager.remove(row);
    }

    private <T> void add(T row) {
        manager.merge(row);
    }
}
