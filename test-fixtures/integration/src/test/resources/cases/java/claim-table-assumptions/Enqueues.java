package shop;

import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.Table;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.ibatis.annotations.Delete;
import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Param;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

@Entity
@Table(name = "mails")
class Mail {
    @Id Long id;
    String status;
    long leaseEpoch;

    Mail(Long id) {
        this.id = id;
    }
}

interface Mails extends JpaRepository<Mail, Long> {
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT m FROM Mail m WHERE m.id = :id AND m.leaseEpoch = :epoch AND m.status = 'claimed'")
    Optional<Mail> held(long id, @FencingEpoch long epoch);
}

@Mapper
interface Tasks {
    @Delete("DELETE FROM tasks WHERE id = #{id} AND lease_epoch = #{epoch}")
    int remove(@Param("id") long id, @Param("epoch") @FencingEpoch long epoch);

    // expect: EpochReset
    @Insert("INSERT INTO tasks (id, status) VALUES (#{job.id}, 'pending')")
    void add(@Param("job") Job job);
}

// expect: RepeatedKey
@Entity
@Table(name = "shards")
class Shard {
    @Id long tenant;
    @Id long id;
}

/** A key that is deleted and inserted again counts its epochs a second time. */
class Enqueues {
    @Autowired JdbcTemplate jdbc;
    @Autowired EntityManager entities;
    @Autowired JdbcClient client;
    @Autowired Mails mails;
    @Autowired Tasks tasks;

    @Transactional
    public void recursThroughMapper(Job job) {
        if (tasks.remove(job.id(), job.epoch()) == 1) {
            tasks.add(job);
            again(job.id());
        }
    }

    private void again(long key) {
        // expect: EpochReset
        jdbc.update("INSERT INTO tasks (id, status) VALUES (?, 'pending')", key);

        // expect: EpochReset
        jdbc.update("INSERT INTO tasks (status, id) VALUES (?, ?)", new Object[] {"pending", key});

        // expect: EpochReset
        jdbc.update("INSERT INTO tasks (id, status) VALUES (?, 'pending')", statement -> statement.setLong(1, key));

        // expect: EpochReset
        client.sql("INSERT INTO tasks (id, status) VALUES (:id, 'pending')").param("id", key).update();

        // expect: EpochReset
        client.sql("INSERT INTO tasks (id, status) VALUES (:id, 'pending')").params(Map.of("id", key)).update();
    }

    @Transactional
    public void recursAsEntity(Job job) {
        Mail mail = mails.held(job.id(), job.epoch()).orElseThrow();
        mails.delete(mail);
        mails.flush();

        // expect: EpochReset
        entities.persist(new Mail(job.id()));
    }

    public void keyOfTheCaller(long order) {
        // expect: RepeatedKey
        jdbc.update("INSERT INTO tasks (id, status) VALUES (?, 'pending')", order);

        // expect: RepeatedKey
        entities.persist(new Mail(order));

        // expect: RepeatedKey
        jdbc.update("INSERT INTO tasks (id, status) SELECT o.id, 'pending' FROM orders o");
    }

    public void generatedKeys() {
        jdbc.update("INSERT INTO tasks (status) VALUES ('pending')");
        jdbc.update("INSERT INTO tasks (id, status) VALUES (nextval('ids'), 'pending')");
        jdbc.update("INSERT INTO tasks (id, status) VALUES (?, 'pending')", UUID.randomUUID().toString());
    }

    public void neverDeleted(long order) {
        jdbc.update("INSERT INTO jobs (id, status) VALUES (?, 'pending')", order);
    }
}
