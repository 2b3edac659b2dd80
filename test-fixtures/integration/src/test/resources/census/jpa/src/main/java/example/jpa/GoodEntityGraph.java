package example.jpa;

import jakarta.persistence.EntityManager;
import org.springframework.scheduling.annotation.Scheduled;

public class GoodEntityGraph {
    EntityManager entities;

    @Scheduled(fixedDelay = 60_000)
    public void run() throws Exception {
        entities.createEntityGraph(Account.class).removeAttributeNode("balance");
    }
}
