package com.readingco.app;

import dev.fencing.annotations.FencedJob;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Sweep {
    @Autowired ReadingService service;

    @Scheduled(fixedDelay = 60_000)
    @FencedJob(value = "reading-job", transactions = FencedJob.Transactions.EACH)
    public void run() {
        candidates().forEach(service::close);
    }

    private Stream<Long> candidates() {
        return service.due().parallelStream().filter(id -> id % 2 == 0);
    }
}
