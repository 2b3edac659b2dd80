package com.example.depot;

import dev.fencing.annotations.NonJobWriter;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.scheduling.annotation.Async;

class Loops {
    Parcels parcels;
    ExecutorService pool;
    BlockingQueue<Long> queue;
    final AtomicBoolean stopped = new AtomicBoolean();

    void start() {
        pool.submit(() -> drain());
    }

    // expect: UnfencedWrite
    Void drain() throws InterruptedException {
        for (; ; ) {
            long id = queue.take();
            if (id < 0) {
                return null;
            }
            pool.execute(() -> parcels.close(id));
        }
    }

    class Poller extends Thread {
        // expect: UnfencedWrite
        @Override
        public void run() {
            while (!isInterrupted()) {
                try {
                    parcels.close(1);
                    Thread.sleep(1000);
                } catch (InterruptedException e) {
                    return;
                }
            }
        }
    }

    // expect: UnfencedWrite
    @Async
    public void untilStopped() {
        while (true) {
            if (stopped.get()) {
                break;
            }
            parcels.close(1);
        }
    }

    // expect: none
    @NonJobWriter(tables = "parcel", reason = "closing twice does no harm")
    void optedOut() {
        new Thread(() -> {
            while (!stopped.get()) {
                parcels.close(1);
            }
        }).start();
    }

    // A request that continues on another thread ends with its input.
    // expect: UnknownEntryPoint
    void bulkEdit(List<Long> ids, Iterator<Long> more) {
        pool.execute(() -> {
            for (long id : ids) {
                parcels.close(id);
            }
            while (more.hasNext()) {
                parcels.close(more.next());
            }
        });
    }

    // expect: UnknownEntryPoint
    @Async
    public void retry(long id) throws InterruptedException {
        while (true) {
            try {
                parcels.close(id);
                return;
            } catch (IllegalStateException e) {
                Thread.sleep(10);
            }
        }
    }
}
