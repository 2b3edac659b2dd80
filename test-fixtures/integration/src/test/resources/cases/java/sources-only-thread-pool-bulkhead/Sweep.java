package com.exportco.app;

import dev.fencing.annotations.FencedJob;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Sweep {
    @Autowired Gateway gateway;

    @Scheduled(fixedDelay = 60_000)
    @FencedJob(value = "export-job", transactions = FencedJob.Transactions.EACH)
    public void run() {
        gateway.send(1).join();
    }
}
