package com.example.carried;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

class Worker {

    record Pair(Job found, Job claimed) {}

    record Claiming(Jobs jobs, Job candidate) implements Runnable {
        @Override
        public void run() {
            jobs.claim(candidate.id()).forEach(job -> jobs.write(job, 1));
        }
    }

    interface Handler<T> {
        void handle(T item);
    }

    record Writing(Jobs jobs) implements Handler<Job> {
        @Override
        public void handle(Job job) {
            jobs.write(job, 1);
        }
    }

    record Printing() implements Handler<Job> {
        @Override
        public void handle(Job job) {
            System.out.println(job.epoch());
        }
    }

    interface Finder {
        Job find();
    }

    record First(Jobs jobs) implements Finder {
        @Override
        public Job find() {
            return jobs.all().get(0);
        }
    }

    record Next(Jobs jobs) implements Supplier<Job> {
        // expect: EpochNotFromClaim
        @Override
        public Job get() {
            return jobs.all().get(0);
        }
    }

    private final Queue<Job> work = new ArrayDeque<>();
    private final Queue<Job> candidates = new ArrayDeque<>();
    private Jobs jobs;
    private Executor pool;
    private Supplier<Job> next;

    // expect: EpochNotFromClaim
    private final List<Job> warmUp = List.of(new Job(1, 7));

    void drain() {
        jobs.write(work.remove(), 1);
    }

    void fromASupplier() {
        jobs.write(next.get(), 1);
    }

    void fromAField() {
        jobs.write(warmUp.get(0), 1);
    }

    // expect: EpochNotFromClaim
    void recover() {
        work.addAll(jobs.all());
    }

    // expect: EpochNotFromClaim
    void throughAnInterface(Finder finder) {
        work.add(finder.find());
    }

    // expect: EpochNotFromClaim
    void clockThroughAHelper() {
        offer(System.currentTimeMillis());
    }
    private void offer(long epoch) {
        work.add(new Job(1, epoch));
    }

    // expect: EpochNotFromClaim
    void clockThroughAStream() {
        List.of(System.currentTimeMillis()).forEach((Long time) -> work.add(new Job(1, time)));
    }

    // expect: EpochNotFromClaim
    void throughAReturnedMap() {
        jobs.write(byId().get(1L), 1);
    }
    Map<Long, Job> byId() {
        return jobs.all().stream().collect(Collectors.toMap(Job::id, job -> job));
    }

    // expect: EpochNotFromClaim
    void foundHalfOfAPair(Job claimed) {
        jobs.write(new Pair(jobs.all().get(0), claimed).found(), 1);
    }

    // expect: none
    void claimedHalfOfAPair(Job claimed) {
        jobs.write(new Pair(jobs.all().get(0), claimed).claimed(), 1);
    }

    // expect: none
    void claimsCandidates() {
        candidates.addAll(jobs.all());
        candidates.stream().flatMap(each -> jobs.claim(each.id()).stream()).forEach(work::add);
        pool.execute(new Claiming(jobs, candidates.remove()));
    }

    // expect: none
    void reusesAVariable() {
        Job job = candidates.remove();
        job = jobs.claim(job.id()).get(0);
        work.add(job);
    }

    // expect: EpochNotFromClaim
    void replacesItOnOnePath(boolean again) {
        Object job = jobs.all().get(0);
        if (again) {
            job = jobs.claim(1).get(0);
        }
        work.add((Job) job);
    }

    // expect: none
    void showsAndEnqueues(Map<String, Object> model) {
        model.put("jobs", jobs.all());
        Handler<Job> handler = new Printing();
        jobs.all().forEach(handler::handle);
        Consumer<Job> enqueue = jobs::enqueue;
        enqueue.accept(new Job(1, 0));
    }
}
