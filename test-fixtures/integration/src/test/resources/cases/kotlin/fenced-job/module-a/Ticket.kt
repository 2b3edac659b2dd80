package com.example.desk

import dev.fencing.annotations.Fence
import dev.fencing.annotations.FencedTable
import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.Version
import org.springframework.data.jpa.repository.JpaRepository

@Entity
@FencedTable(fence = Fence.TRANSACTION)
class Ticket {
    @Id
    private var id: Long? = null

    @Version
    private var version = 0L

    private var closed = false

    fun close() {
        closed = true
    }
}

interface Tickets : JpaRepository<Ticket, Long>
