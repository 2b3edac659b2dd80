package com.claimantco.app.worker;

import com.claimantco.app.core.Lapsed;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Sweep {
    @Autowired ApplicationEventPublisher events;

    @Scheduled(fixedDelay = 60_000)
    public void run() {
        events.publishEvent(new Lapsed(1));
    }
}
