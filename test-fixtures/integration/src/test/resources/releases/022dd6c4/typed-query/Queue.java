package com.example.depot;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.time.Instant;
import java.util.List;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

@Entity @ClaimTable(value = "task", keyColumns = "id")
class Task {
    @Id @GeneratedValue Long id;
    String status;
    long leaseEpoch;
    Instant leaseExpiresAt;
}

@Repository @SuppressWarnings("unchecked")
class Queue {
    static final String LOCK = "SELECT id FROM task WHERE status = 'pending' LIMIT 20 FOR UPDATE SKIP LOCKED";
    static final String CLAIM = "UPDATE task SET status = 'claimed', lease_epoch = lease_epoch + 1,"
            + " lease_expires_at = now() + INTERVAL '1 minute' WHERE id IN (:ids)";
    @PersistenceContext EntityManager entities;

    @ClaimStatement @Transactional
    public List<Task> inOneExpression() {
        List<Long> ids = entities.createNativeQuery(LOCK, Long.class).getResultList();
        int count = entities.createNativeQuery(CLAIM).setParameter("ids", ids).executeUpdate();
        if (count != ids.size()) throw new IllegalStateException();
        entities.clear();
        return entities.createQuery("SELECT t FROM Task t WHERE t.status = 'claimed'", Task.class).getResultList();
    }

    @ClaimStatement @Transactional
    public List<Task> throughAVariable() {
        List<Long> ids = entities.createNativeQuery(LOCK, Long.class).getResultList();
        int count = entities.createNativeQuery(CLAIM).setParameter("ids", ids).executeUpdate();
        if (count != ids.size()) throw new IllegalStateException();
        entities.clear();
        TypedQuery<Task> query = entities.createQuery("SELECT t FROM Task t WHERE t.status = :status", Task.class);
        query.setParameter("status", "claimed");
        return query.getResultList();
    }
}
