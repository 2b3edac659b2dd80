package com.depositco.app;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

@Component
public class OnLapsed {
    @Autowired JdbcTemplate jdbc;

    @EventListener
    public void now(Lapsed event) {
        jdbc.update("UPDATE deposit SET state = 'closing' WHERE id = ?", event.id());
    }

    @TransactionalEventListener
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void later(Lapsed event) {
        jdbc.update("UPDATE deposit SET state = 'closed' WHERE id = ?", event.id());
    }
}
