package com.noticeco.app;

import com.google.common.eventbus.EventBus;
import com.google.common.eventbus.Subscribe;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
public class OnLapsed {
    @Autowired JdbcTemplate jdbc;

    OnLapsed(EventBus bus) {
        bus.register(this);
    }

    @Subscribe
    public void on(Lapsed event) {
        jdbc.update("UPDATE notice SET state = 'closed' WHERE id = ?", event.id());
    }
}
