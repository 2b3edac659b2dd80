package dev.fencing.runtime;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Runs the workers of a test at the same time. */
final class Threads {

    private Threads() {}

    /** Runs the task on this many threads, numbered from 1, and rethrows the first failure. */
    static void run(int count, Task task) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(count);
        try {
            List<Callable<Long>> tasks = LongStream.rangeClosed(1, count)
                    .<Callable<Long>>mapToObj(number -> () -> {
                        task.run(number);
                        return number;
                    })
                    .toList();
            for (Future<Long> result : threads.invokeAll(tasks, 2, TimeUnit.MINUTES)) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    interface Task {
        void run(long number) throws Exception;
    }
}
