package example.depot;

import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.CurrentJob;
import dev.fencing.runtime.FencingToken;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.annotations.Immutable;
import org.springframework.stereotype.Service;

@Entity
@Immutable
@Table(name = "crate")
class Crate {
    @Id
    long id;

    @Column(name = "writer_epoch", updatable = false)
    long writerEpoch;

    Crate() {}

    Crate(long id, long writerEpoch) {
        this.id = id;
        this.writerEpoch = writerEpoch;
    }
}

@Service
public class Crates {
    EntityManager entities;

    @FencedJob(value = "fill", transactions = FencedJob.Transactions.ONE)
    public void run() {
        FencingToken token = CurrentJob.execution().orElseThrow().token();
        byConstructor(token);
        byAssignment(token.epoch());
        withoutTheEpoch(token);
        merged(token);
    }

    // expect: none
    @FencedWrite("crate")
    public void byConstructor(FencingToken token) {
        entities.persist(new Crate(1, token.epoch()));
    }

    // expect: none
    @FencedWrite("crate")
    public void byAssignment(@FencingEpoch long epoch) {
        Crate crate = new Crate();
        crate.writerEpoch = epoch;
        entities.persist(crate);
    }

    // expect: UnfencedWrite
    @FencedWrite("crate")
    public void withoutTheEpoch(FencingToken token) {
        entities.persist(new Crate(1, System.nanoTime()));
    }

    // expect: UnfencedWrite
    @FencedWrite("crate")
    public void merged(FencingToken token) {
        entities.merge(new Crate(1, token.epoch()));
    }

    // expect: UnfencedWrite
    @FencedWrite("crate")
    public void outsideAJob(FencingToken token) {
        entities.persist(new Crate(1, token.epoch()));
    }
}
