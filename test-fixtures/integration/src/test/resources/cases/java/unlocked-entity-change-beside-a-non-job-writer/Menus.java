package com.example.canteen;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.FencedTable;
import dev.fencing.annotations.NonJobWriter;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Version;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

public class Menus {

    @MappedSuperclass
    public static class Versioned {
        @Id long id;
        @Version long version;
    }

    @Entity
    @FencedTable(fence = Fence.TRANSACTION)
    public static class Dish extends Versioned {
        int portions;
    }

    @Entity
    @FencedTable(fence = Fence.TRANSACTION)
    public static class Wish {
        @Id long id;
        boolean done;
    }

    @Entity
    @FencedTable(fence = Fence.TRANSACTION)
    public static class Total {
        @Id long id;
        int meals;
    }

    @Entity
    @FencedTable(fence = Fence.TRANSACTION)
    public static class Tray {
        @Id long id;
        int uses;
    }

    EntityManager entities;
    JdbcTemplate jdbc;

    @Transactional
    @NonJobWriter(tables = "dish", reason = "the till")
    public void serve(long id) {
        entities.find(Dish.class, id).portions--;
    }

    @Transactional
    @NonJobWriter(tables = "wish", reason = "the web form")
    public void submit() {
        Wish wish = new Wish();
        wish.done = false;
        entities.persist(wish);
    }

    @Transactional
    @NonJobWriter(tables = "tray", reason = "the till")
    public void take(long id) {
        jdbc.update("UPDATE tray SET uses = uses + 1 WHERE id = ?", id);
    }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void anInheritedVersion(long id) {
        entities.find(Dish.class, id).portions += 10;
    }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void theWriterOnlyInserts(long id) {
        entities.find(Wish.class, id).done = true;
    }

    // expect: none
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void noOtherWriter(long id) {
        entities.find(Total.class, id).meals++;
    }

    // expect: UnlockedRead
    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void theWriterUsesSql(long id) {
        entities.find(Tray.class, id).uses--;
    }
}
