package example.springdatajpa;

import jakarta.persistence.EntityManager;
import org.springframework.data.jpa.repository.support.SimpleJpaRepository;
import org.springframework.scheduling.annotation.Scheduled;

public class BadPortOfInheritedMethod {
    interface Port {
        void deleteAll();
    }

    static class Adapter extends SimpleJpaRepository<Account, Long> implements Port {
        Adapter(EntityManager entities) {
            super(Account.class, entities);
        }
    }

    Port accounts;

    @Scheduled(fixedDelay = 60_000)
    public void run() {
        accounts.deleteAll();
    }
}
