package com.example.desk.web

import com.example.desk.Reminders
import com.example.desk.Sweeper
import com.example.desk.Tickets
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service
class Callers(private val sweeper: Sweeper) {

    // expect: none
    fun now() = sweeper.sweep()

    // expect: JobInTransaction
    @Transactional
    fun inTransaction() = sweeper.sweep()

    // expect: UnfencedWrite
    fun created() = Sweeper().sweep()

    class Louder(private val own: Tickets) : Reminders() {

        // The annotation is inherited.
        // expect: none
        override fun run() {
            super.run()
            own.deleteById(1L)
        }

        // expect: UnfencedWrite
        fun again() = super.run()
    }
}
