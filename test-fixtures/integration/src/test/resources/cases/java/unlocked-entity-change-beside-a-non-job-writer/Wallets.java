package com.example.canteen;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.FencedTable;
import dev.fencing.annotations.NonJobWriter;
import dev.fencing.runtime.CurrentJob;
import dev.fencing.runtime.spring.FencedJobs;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.TypedQuery;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Query;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

public class Wallets {

    @Entity
    @FencedTable(fence = Fence.TRANSACTION)
    public static class Wallet {
        @Id long id;
        long cents;
        String note;

        void add(long amount) {
            cents += amount;
        }
    }

    public interface Rows extends JpaRepository<Wallet, Long> {

        @Lock(LockModeType.PESSIMISTIC_WRITE)
        Optional<Wallet> findLockedById(long id);

        @Query(value = "SELECT * FROM wallet FOR UPDATE SKIP LOCKED", nativeQuery = true)
        List<Wallet> findFree();

        @Query(value = "SELECT * FROM wallet WHERE note = 'for update'", nativeQuery = true)
        List<Wallet> findMarked();
    }

    // The writer's own lock does not help: the job has read the row before it.
    @NonJobWriter(tables = "wallet", reason = "the till")
    public static class Till {
        Rows rows;

        @Transactional
        public void charge(long id, long cents) {
            rows.findLockedById(id).orElseThrow().add(-cents);
        }
    }

    Rows rows;
    EntityManager entities;
    FencedJobs jobs;

    // expect: UnlockedRead
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE)
    public void throughADomainMethod() {
        rows.findAll().forEach(wallet -> wallet.add(1));
    }

    // One finding stands for all changes in the method.
    // expect: UnlockedRead
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE)
    public void severalFields() {
        for (Wallet wallet : rows.findMarked()) {
            wallet.cents = 0;
            wallet.note = "";
        }
    }

    // expect: UnlockedRead
    public void inACallback(long id) {
        jobs.runIfFree("a", tx -> entities.find(Wallet.class, id).add(1));
    }

    // expect: UnlockedRead
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.EACH)
    public void onAnotherThread(long id, Executor executor, TransactionTemplate template) {
        Runnable task = () -> template.executeWithoutResult(status -> rows.findById(id).orElseThrow().add(1));
        CompletableFuture.runAsync(CurrentJob.carry(task), executor).join();
    }

    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void inAHelper(long id) {
        top(id);
    }

    // expect: UnlockedRead
    private void top(long id) {
        rows.findById(id).orElseThrow().add(1);
    }

    // expect: UnlockedRead
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void anotherRowIsLocked(long id) {
        rows.findLockedById(id).orElseThrow().add(-1);
        rows.findById(id + 1).orElseThrow().add(1);
    }

    // The lock comes after the read, and does not load the row again.
    // expect: UnlockedRead
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void lockedTooLate(long id) {
        Wallet wallet = entities.find(Wallet.class, id);
        entities.lock(wallet, LockModeType.PESSIMISTIC_WRITE);
        wallet.add(1);
    }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void locked(long id) {
        locking(id).add(1);
        rows.findFree().forEach(wallet -> wallet.add(1));
        entities.find(Wallet.class, id, LockModeType.PESSIMISTIC_WRITE).add(1);
    }

    private Wallet locking(long id) {
        return rows.findLockedById(id).orElseThrow();
    }

    // expect: none
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE)
    public void lockedByAQuery() {
        entities.createQuery("select w from Wallet w", Wallet.class)
                .setLockMode(LockModeType.PESSIMISTIC_WRITE)
                .setMaxResults(10)
                .getResultList()
                .forEach(wallet -> wallet.add(1));
        TypedQuery<Wallet> query = entities.createQuery("select w from Wallet w", Wallet.class);
        query.setLockMode(LockModeType.PESSIMISTIC_WRITE);
        query.getSingleResult().add(1);
    }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void refreshedUnderALock(long id) {
        Wallet wallet = entities.find(Wallet.class, id);
        entities.refresh(wallet, LockModeType.PESSIMISTIC_WRITE);
        wallet.add(1);
    }

    // expect: none
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE)
    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void serializable() {
        rows.findAll().forEach(wallet -> wallet.add(1));
    }

    // expect: none
    public void aSerializableCallback(long id) {
        jobs.withIsolation(Isolation.SERIALIZABLE).runIfFree("a", tx -> entities.find(Wallet.class, id).add(1));
    }

    // expect: none
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE)
    public void aNewEntity() {
        Wallet wallet = rows.save(new Wallet());
        wallet.add(1);
    }
}
