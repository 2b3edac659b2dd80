package shop

import java.util.HashMap
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

/** A call checks the claim only if all code that it may run does. */
class Overrides {
    @Service class WrongLocalSubclass : Worker() {
        fun guard(job: Job) {
            queue.lock(job)
        }

        fun run(job: Job) {
            tx.executeWithoutResult { status ->
                guard(job)
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
        }

        fun lenient(): Any? {
            class Lenient : WrongLocalSubclass() {
                override fun guard(job: Job) {}
            }
            return Lenient()
        }
    }

    @Service class SubclassKeepsCheck : Worker() {
        fun guard(job: Job) {
            queue.lock(job)
        }

        fun run(job: Job) {
            tx.executeWithoutResult { status ->
                guard(job)
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
        }

        fun named(): Any? {
            return object : SubclassKeepsCheck() {
                override fun toString(): String {
                    return "named"
                }
            }
        }
    }

    @Service class WrongEnumConstant : Worker() {
        enum class Mode {
            STRICT, LENIENT {
                override fun guard(queue: Queue, job: Job) {}
            };

            open fun guard(queue: Queue, job: Job) {
                queue.lock(job)
            }
        }

        @Transactional fun run(job: Job, mode: Mode) {
            mode.guard(queue, job)
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
        }
    }

    @Service class WrongLambdaInRegistry : Worker() {
        fun interface Guard {
            fun check(job: Job)
        }

        @Service class Strict : Worker(), Guard {
            override fun check(job: Job) {
                queue.lock(job)
            }
        }
        val guards = HashMap<String, Guard>()

        fun register(guard: Guard) {
            guards.put("any", guard)
        }

        fun relax() {
            register { job ->}
        }

        @Transactional fun run(job: Job) {
            guards.getValue("any").check(job)
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
        }
    }

    @Service class WrongDefaultMethodOfCallback : Worker() {
        fun interface Quiet : Runnable {
            fun work()

            override fun run() {
                try {
                    work()
                } catch (e: Lost) {
                    return
                }
            }
        }

        @Transactional fun run(job: Job) {
            val check = Quiet { queue.lock(job) }
            check.run()
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
        }
    }

    @Service class WrongInheritedMethod : Worker() {
        open class Hook {
            fun before() {}

            open fun after() {}
        }

        @Transactional fun run(job: Job) {
            val hook = object : Hook() {
                override fun after() {
                    queue.lock(job)
                }
            }
            hook.before()
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
        }
    }
}
