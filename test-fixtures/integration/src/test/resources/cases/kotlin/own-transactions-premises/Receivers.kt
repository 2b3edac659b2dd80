package shop

import java.util.function.Supplier
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.scheduling.annotation.Async
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

/** A transaction needs evidence that the receiver is a proxy. */
class Receivers {
    @Service class BeanInRegistry : Worker() {
        @Autowired lateinit var stores: Map<String, Store>

        fun run(job: Job) {
            stores.getValue("first").bill(job)
        }

        @Service class Store : Worker() {
            @Transactional fun bill(job: Job) {
                jdbc.update(Queue.BILL, job.amount, job.id)
                queue.lock(job)
            }
        }
    }

    @Service class BeanOfConfiguration : Worker() {
        @Autowired lateinit var stores: List<Store>

        fun run(job: Job) {
            stores.forEach { store -> store.bill(job) }
        }

        @Service class Store : Worker() {
            @Transactional fun bill(job: Job) {
                jdbc.update(Queue.BILL, job.amount, job.id)
                queue.lock(job)
            }
        }

        @Configuration class Beans {
            @Bean fun store(): Store {
                return Store()
            }
        }
    }

    @Service class InjectedBeanThatHandsOutItself : Worker() {
        @Autowired lateinit var store: Store

        fun run(job: Job) {
            store.bill(job)
        }

        @Service class Store : Worker() {
            fun show(all: MutableList<Any>) {
                all.add(this)
            }

            @Transactional fun bill(job: Job) {
                jdbc.update(Queue.BILL, job.amount, job.id)
                queue.lock(job)
            }
        }
    }

    @Service class WrongRegistersItself : Worker() {
        companion object { val ALL = ArrayList<Store>() }

        fun run(job: Job) {
            // expect: UnfencedWrite
            ALL[0].bill(job)
        }

        @Service class Store : Worker() {
            init {
                ALL.add(this)
            }

            @Transactional fun bill(job: Job) {
                jdbc.update(Queue.BILL, job.amount, job.id)
                queue.lock(job)
            }
        }
    }

    @Service class WrongCreatedInMap : Worker() {
        val stores = mapOf("first" to Store())

        fun run(job: Job) {
            // expect: UnfencedWrite
            stores.getValue("first").bill(job)
        }

        @Service class Store : Worker() {
            @Transactional fun bill(job: Job) {
                jdbc.update(Queue.BILL, job.amount, job.id)
                queue.lock(job)
            }
        }
    }

    @Service class WrongKeptInRecord : Worker() {
        data class Parts(val store: Store)

        fun run(job: Job) {
            // expect: UnfencedWrite
            Parts(Store()).store.bill(job)
        }

        @Service class Store : Worker() {
            @Transactional fun bill(job: Job) {
                jdbc.update(Queue.BILL, job.amount, job.id)
                queue.lock(job)
            }
        }
    }

    @Service class WrongLiteConfiguration : Worker() {
        @Bean fun store(): Store {
            return Store()
        }

        fun run(job: Job) {
            // expect: UnfencedWrite
            store().bill(job)
        }

        @Service class Store : Worker() {
            @Transactional fun bill(job: Job) {
                jdbc.update(Queue.BILL, job.amount, job.id)
                queue.lock(job)
            }
        }
    }

    @Service class WrongFromConstructorReference : Worker() {
        fun run(job: Job) {
            val stores = ::Store
            // expect: UnfencedWrite
            stores().bill(job)
        }

        @Service class Store : Worker() {
            @Transactional fun bill(job: Job) {
                jdbc.update(Queue.BILL, job.amount, job.id)
                queue.lock(job)
            }
        }
    }

    @Service class WrongFromReflection : Worker() {
        fun run(job: Job) {
            // expect: UnfencedWrite
            (Class.forName("Store").getConstructor().newInstance() as Store).bill(job)
        }

        @Service class Store : Worker() {
            @Transactional fun bill(job: Job) {
                jdbc.update(Queue.BILL, job.amount, job.id)
                queue.lock(job)
            }
        }
    }

    @Service class WrongDecorated : Worker() {
        class Outer(val store: Store) {
            fun run(job: Job) {
                // expect: UnfencedWrite
                store.bill(job)
            }
        }

        @Bean fun outer(): Outer {
            return Outer(Store())
        }

        @Service class Store : Worker() {
            @Transactional fun bill(job: Job) {
                jdbc.update(Queue.BILL, job.amount, job.id)
                queue.lock(job)
            }
        }
    }

    @Service class WrongTask : Worker() {
        fun run(job: Job) {
            Thread(Task(job)).start()
        }

        @Service class Task(private val job: Job) : Worker(), Runnable {
            @Transactional override fun run() {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount, job.id)
                queue.lock(job)
            }
        }
    }

    @Service class WrongAnnotationOfJavax : Worker() {
        @javax.transaction.Transactional fun run(job: Job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
            queue.lock(job)
        }
    }

    @Service class WrongAsyncSubclass : Worker() {
        @Autowired lateinit var later: Later

        @Transactional fun run(job: Job) {
            queue.lock(job)
            // expect: UnfencedWrite
            later.add(job)
        }

        @Service class Base : Worker() {
            fun add(job: Job) {
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
        }

        @Async class Later : Base()
    }

    @Service class WrongComposedAsync : Worker() {
        @Autowired lateinit var later: Later

        @Transactional fun run(job: Job) {
            queue.lock(job)
            // expect: UnfencedWrite
            later.add(job)
        }

        @Async annotation class Deferred

        @Service class Later : Worker() {
            @Deferred fun add(job: Job) {
                jdbc.update(Queue.BILL, job.amount, job.id)
            }
        }
    }
}
