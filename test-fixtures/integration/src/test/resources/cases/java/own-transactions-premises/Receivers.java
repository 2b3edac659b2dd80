package shop;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** A transaction needs evidence that the receiver is a proxy. */
class Receivers {
    static class BeanInRegistry extends Worker {
        @Autowired Map<String, Store> stores;

        public void run(Job job) {
            stores.get("first").bill(job);
        }

        @Service static class Store extends Worker {
            @Transactional public void bill(Job job) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
                queue.lock(job);
            }
        }
    }

    static class BeanOfConfiguration extends Worker {
        @Autowired List<Store> stores;

        public void run(Job job) {
            stores.forEach(store -> store.bill(job));
        }

        static class Store extends Worker {
            @Transactional public void bill(Job job) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
                queue.lock(job);
            }
        }

        @Configuration static class Beans {
            @Bean Store store() {
                return new Store();
            }
        }
    }

    static class InjectedBeanThatHandsOutItself extends Worker {
        @Autowired Store store;

        public void run(Job job) {
            store.bill(job);
        }

        @Service static class Store extends Worker {
            void show(List<Object> all) {
                all.add(this);
            }

            @Transactional public void bill(Job job) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
                queue.lock(job);
            }
        }
    }

    static class WrongRegistersItself extends Worker {
        static final List<Store> ALL = new ArrayList<>();

        public void run(Job job) {
            // expect: UnfencedWrite
            ALL.get(0).bill(job);
        }

        @Service static class Store extends Worker {
            Store() {
                ALL.add(this);
            }

            @Transactional public void bill(Job job) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
                queue.lock(job);
            }
        }
    }

    static class WrongCreatedInMap extends Worker {
        final Map<String, Store> stores = Map.of("first", new Store());

        public void run(Job job) {
            // expect: UnfencedWrite
            stores.get("first").bill(job);
        }

        @Service static class Store extends Worker {
            @Transactional public void bill(Job job) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
                queue.lock(job);
            }
        }
    }

    static class WrongKeptInRecord extends Worker {
        record Parts(Store store) {}

        public void run(Job job) {
            // expect: UnfencedWrite
            new Parts(new Store()).store().bill(job);
        }

        @Service static class Store extends Worker {
            @Transactional public void bill(Job job) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
                queue.lock(job);
            }
        }
    }

    static class WrongLiteConfiguration extends Worker {
        @Bean Store store() {
            return new Store();
        }

        public void run(Job job) {
            // expect: UnfencedWrite
            store().bill(job);
        }

        static class Store extends Worker {
            @Transactional public void bill(Job job) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
                queue.lock(job);
            }
        }
    }

    static class WrongFromConstructorReference extends Worker {
        public void run(Job job) {
            Supplier<Store> stores = Store::new;
            // expect: UnfencedWrite
            stores.get().bill(job);
        }

        @Service static class Store extends Worker {
            @Transactional public void bill(Job job) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
                queue.lock(job);
            }
        }
    }

    static class WrongFromReflection extends Worker {
        public void run(Job job) throws Exception {
            // expect: UnfencedWrite
            ((Store) Class.forName("Store").getConstructor().newInstance()).bill(job);
        }

        @Service static class Store extends Worker {
            @Transactional public void bill(Job job) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
                queue.lock(job);
            }
        }
    }

    static class WrongDecorated extends Worker {
        record Outer(Store store) {
            void run(Job job) {
                // expect: UnfencedWrite
                store.bill(job);
            }
        }

        @Bean Outer outer() {
            return new Outer(new Store());
        }

        static class Store extends Worker {
            @Transactional public void bill(Job job) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
                queue.lock(job);
            }
        }
    }

    static class WrongTask extends Worker {
        public void run(Job job) {
            new Thread(new Task(job)).start();
        }

        static class Task extends Worker implements Runnable {
            private final Job job;
            Task(Job job) {
                this.job = job;
            }

            @Transactional public void run() {
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());
                queue.lock(job);
            }
        }
    }

    static class WrongAnnotationOfJavax extends Worker {
        @javax.transaction.Transactional public void run(Job job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
            queue.lock(job);
        }
    }

    static class WrongAsyncSubclass extends Worker {
        @Autowired Later later;

        @Transactional public void run(Job job) {
            queue.lock(job);
            // expect: UnfencedWrite
            later.add(job);
        }

        static class Base extends Worker {
            public void add(Job job) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
            }
        }

        @Async static class Later extends Base {}
    }

    static class WrongComposedAsync extends Worker {
        @Autowired Later later;

        @Transactional public void run(Job job) {
            queue.lock(job);
            // expect: UnfencedWrite
            later.add(job);
        }

        @Async @interface Deferred {}

        static class Later extends Worker {
            @Deferred public void add(Job job) {
                jdbc.update(Queue.BILL, job.amount(), job.id());
            }
        }
    }
}
