package com.ticketco.app.worker;

import com.ticketco.app.api.TicketApi;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Sweep {
    @Autowired TicketApi api;

    @Scheduled(fixedDelay = 60_000)
    public void run() {
        api.close(1);
    }
}
