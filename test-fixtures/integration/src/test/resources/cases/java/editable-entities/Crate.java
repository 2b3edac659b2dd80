package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import jakarta.persistence.*;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.SQLDelete;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.transaction.annotation.Transactional;

@Entity
@DynamicUpdate
@FencedTable("crate")
@SQLDelete(sql = "UPDATE crate SET gone = true WHERE id = ?")
class Crate {
    @Id long id;
    int weight;
    @Column(insertable = false, updatable = false) long writerEpoch;
}

interface Crates extends JpaRepository<Crate, Long> {}

@NonJobWriter(tables = "crate", reason = "the form")
class CrateDesk {
    Crates crates;

    @Transactional
    public void edit(Crate copy) {
        crates.save(copy);
        crates.findById(1L).orElseThrow().weight = 2;
        crates.deleteById(2L);
    }
}

class CrateJob {
    Crates crates;
    EntityManager entities;

    @FencedJob(value = "crates", transactions = FencedJob.Transactions.ONE)
    public void run() {
        Crate crate = crates.findById(1L).orElseThrow();

        // expect: UnfencedWrite
        crate.weight = 3;

        // expect: UnfencedWrite
        crates.deleteById(2L);

        // expect: UnfencedWrite
        entities.remove(crate);

        // expect: UnfencedWrite
        crates.save(new Crate());
    }
}
