package com.example.desk.web;

import com.example.desk.Reminders;
import com.example.desk.Sweeper;
import com.example.desk.Tickets;
import org.springframework.transaction.annotation.Transactional;

class Callers {
    Sweeper sweeper;

    // expect: none
    public void now() {
        sweeper.sweep();
    }

    // expect: JobInTransaction
    @Transactional
    public void inTransaction() {
        sweeper.sweep();
    }

    // expect: UnfencedWrite
    public void created() {
        new Sweeper().sweep();
    }

    static class Louder extends Reminders {
        Tickets own;

        // The annotation is inherited.
        // expect: none
        @Override
        public void run() {
            super.run();
            own.deleteById(1L);
        }

        // expect: UnfencedWrite
        public void again() {
            super.run();
        }
    }
}
