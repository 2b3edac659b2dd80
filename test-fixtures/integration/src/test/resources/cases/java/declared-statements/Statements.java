package com.example.depot;

import dev.fencing.annotations.FencedJob;
import jakarta.persistence.EntityManager;
import org.apache.ibatis.annotations.Update;
import org.apache.ibatis.annotations.UpdateProvider;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.scheduling.annotation.Scheduled;

class Statements {
    // A declaration writes nothing until it is called.
    // expect: none
    interface Parcels extends JpaRepository<Parcel, Long> {
        @Modifying
        @Query("update Parcel p set p.open = false")
        int closeAll();

        void deleteByOpen(boolean open);
    }

    // expect: none
    interface Rows {
        @Update("UPDATE parcel SET open = true")
        void reopen();

        @UpdateProvider(type = Sql.class, method = "close")
        int close();
    }

    // expect: none
    static class Sql {
        public static String close() {
            return "UPDATE parcel SET open = false";
        }
    }

    Parcels parcels;
    Rows rows;
    EntityManager entities;

    // expect: none
    @FencedJob(value = "close", transactions = FencedJob.Transactions.ONE)
    public void fenced() {
        parcels.closeAll();
        rows.reopen();
        rows.close();
        entities.createNamedQuery("Parcel.close").executeUpdate();
    }

    @Scheduled(cron = "@daily")
    public void unfenced() {
        // expect: UnfencedWrite
        parcels.closeAll();

        // expect: UnfencedWrite
        rows.reopen();

        // expect: UnfencedWrite
        rows.close();

        // expect: UnfencedWrite
        entities.createNamedQuery("Parcel.close").executeUpdate();
    }
}
