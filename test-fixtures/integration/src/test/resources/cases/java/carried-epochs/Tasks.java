package com.example.carried;

import java.util.function.Function;

class Tasks {

    static Jobs jobs;

    record Task(Job job) implements Runnable {
        @Override
        public void run() {
            jobs.write(job, 1);
        }
    }

    // expect: EpochNotFromClaim
    void madeByAReference() {
        Function<Job, Runnable> factory = Task::new;
        factory.apply(jobs.all().get(0)).run();
    }
}
