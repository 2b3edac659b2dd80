package bank;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.transaction.Transactional;

@ApplicationScoped
public class Accounts {
    @Inject
    EntityManager entities;

    @Transactional
    public void payBonus() {
        entities.find(Account.class, 1L, LockModeType.PESSIMISTIC_WRITE).balance += 100;
    }
}
