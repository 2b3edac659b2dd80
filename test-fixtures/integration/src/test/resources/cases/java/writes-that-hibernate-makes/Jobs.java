package cases.hibernate;

import static jakarta.persistence.LockModeType.PESSIMISTIC_FORCE_INCREMENT;

import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.scheduling.annotation.Scheduled;

interface Accounts extends JpaRepository<Account, Long> {
    @Lock(LockModeType.OPTIMISTIC_FORCE_INCREMENT)
    Optional<Account> findForReviewById(long id);

    @Lock(LockModeType.PESSIMISTIC_WRITE)
    Account findLockedById(long id);
}

interface Receipts extends JpaRepository<Receipt, Long> {}

interface Courses extends JpaRepository<Course, Long> {}

class Jobs {
    private static final LockModeType BUMP = LockModeType.WRITE;

    EntityManager entities;
    Accounts accounts;
    Receipts receipts;
    Courses courses;

    @Scheduled(fixedDelay = 1000)
    void callbacks() {
        // expect: IndirectWrite
        entities.persist(new Booking());

        // expect: UnfencedWrite
        entities.find(Booking.class, 1L).amount = 5;

        // expect: IndirectWrite
        receipts.deleteById(1L);

        // expect: IndirectWrite
        entities.remove(entities.find(Folder.class, 1L));

        // expect: none
        entities.remove(entities.find(Booking.class, 1L));
        entities.persist(new Memo());
        entities.find(Memo.class, 1L).text = "";
        entities.find(Receipt.class, 1L).text = "";
        receipts.save(new Receipt());
        receipts.deleteAllInBatch();
    }

    @Scheduled(fixedDelay = 1000)
    void locks() {
        // expect: UnfencedWrite
        accounts.findForReviewById(1);

        // expect: UnfencedWrite
        entities.find(Account.class, 1L, PESSIMISTIC_FORCE_INCREMENT);

        // expect: UnfencedWrite
        entities.lock(entities.find(Account.class, 1L), LockModeType.OPTIMISTIC_FORCE_INCREMENT);

        // expect: UnfencedWrite
        entities.refresh(entities.find(Account.class, 1L), BUMP);

        // expect: UnfencedWrite
        entities.createQuery("SELECT a FROM Account a", Account.class).setLockMode(BUMP).getResultList();

        // expect: UnfencedWrite
        load(LockModeType.OPTIMISTIC_FORCE_INCREMENT);

        // expect: none
        accounts.findLockedById(1);
        load(LockModeType.OPTIMISTIC);
        entities.find(Memo.class, 1L, PESSIMISTIC_FORCE_INCREMENT);
        entities.lock(entities.find(Memo.class, 1L), BUMP);
        List<Memo> memos = entities.createQuery("SELECT m FROM Memo m", Memo.class).setLockMode(BUMP).getResultList();
    }

    private Account load(LockModeType mode) {
        return entities.find(Account.class, 1L, mode);
    }

    @Scheduled(fixedDelay = 1000)
    void bulkDeletes() {
        // expect: UnfencedWrite
        entities.createQuery("DELETE FROM Course c WHERE c.closed = true").executeUpdate();

        // expect: UnfencedWrite
        entities.createQuery("DELETE FROM Author a").executeUpdate();

        // expect: IndirectWrite
        courses.deleteAllInBatch();

        // expect: none
        entities.createQuery("UPDATE Course c SET c.closed = true").executeUpdate();
        entities.createQuery("UPDATE Author a SET a.name = ''").executeUpdate();
        courses.deleteById(1L);
    }
}
