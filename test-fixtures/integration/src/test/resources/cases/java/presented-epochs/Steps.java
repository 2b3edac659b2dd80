/** Neither this file nor the next has an annotation or SQL. */
class Steps {
    record Command(String name, Job job) {}

    Jobs jobs;

    boolean run(Command command) {
        return jobs.finish(command.job());
    }

    String show(Job job) {
        return job.title() + job.epoch();
    }

    Job first() {
        return jobs.claim().get(0);
    }

    Job reload(Job job) {
        return jobs.find(job.id()).orElseThrow();
    }

    Job take(Job candidate) {
        return candidate.id() > 0 ? first() : null;
    }
}
