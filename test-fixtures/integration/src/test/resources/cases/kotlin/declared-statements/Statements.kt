package com.example.depot

import dev.fencing.annotations.FencedJob
import jakarta.persistence.EntityManager
import org.apache.ibatis.annotations.Update
import org.apache.ibatis.annotations.UpdateProvider
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.Modifying
import org.springframework.data.jpa.repository.Query
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service

// A declaration writes nothing until it is called.
// expect: none
interface Parcels : JpaRepository<Parcel, Long> {
    @Modifying
    @Query("update Parcel p set p.open = false")
    fun closeAll(): Int

    fun deleteByOpen(open: Boolean)
}

// expect: none
interface Rows {
    @Update("UPDATE parcel SET open = true")
    fun reopen()

    @UpdateProvider(type = Sql::class, method = "close")

    fun close(): Int
}

// expect: none
class Sql {
    companion object {
        @JvmStatic
        fun close() = "UPDATE parcel SET open = false"
    }
}

@Service
class Statements(private val parcels: Parcels, private val rows: Rows, private val entities: EntityManager) {
    // expect: none
    @FencedJob("close", transactions = FencedJob.Transactions.ONE)
    fun fenced() {
        parcels.closeAll()
        with(rows) {
            reopen()
            close()
        }
        entities.createNamedQuery("Parcel.close").executeUpdate()
    }

    @Scheduled(cron = "@daily")
    fun unfenced() {
        // expect: UnfencedWrite
        parcels.closeAll()

        with(rows) {
            // expect: UnfencedWrite
            reopen()

            // expect: UnfencedWrite
            close()
        }

        // expect: UnfencedWrite
        entities.createNamedQuery("Parcel.close").executeUpdate()
    }
}
