class Recovery {
    Jobs jobs;

    boolean finish(long id) {
        return jobs.finish(jobs.find(id));
    }
}
