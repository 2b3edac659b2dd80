package com.seatco.app.seating;

import com.seatco.app.gateway.Cancelled;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
public class Release {
    @Autowired SeatRepository rows;

    @EventListener
    public void on(Cancelled event) {
        rows.deleteById(event.id());
    }
}
