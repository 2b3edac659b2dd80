package example.depot;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Entity
@Table(name = "crate")
class Crate {
    @Id
    Long id;

    @Column(columnDefinition = "static flag")
    /* not transient any more */ boolean open;
}

@Service
public class Stock {
    EntityManager entities;

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void persistentField() {
        entities.find(Crate.class, 1L).open = false;
    }
}
