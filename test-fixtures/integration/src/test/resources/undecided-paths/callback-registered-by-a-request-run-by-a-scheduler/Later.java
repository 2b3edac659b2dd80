package com.draftco.app;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Later {
    private final Queue<Runnable> pending = new ConcurrentLinkedQueue<>();

    public void add(Runnable work) {
        pending.add(work);
    }

    @Scheduled(fixedDelay = 60_000)
    public void drain() {
        for (Runnable work; (work = pending.poll()) != null; ) work.run();
    }
}
