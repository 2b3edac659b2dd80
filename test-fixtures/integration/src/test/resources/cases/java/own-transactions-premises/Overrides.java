package shop;

import java.util.HashMap;
import java.util.Map;
import org.springframework.transaction.annotation.Transactional;

/** A call checks the claim only if all code that it may run does. */
class Overrides {
    static class WrongLocalSubclass extends Worker {
        void guard(Job job) {
            queue.lock(job);
        }

        public void run(Job job) {
            tx.executeWithoutResult(status -> {
                guard(job);
                // expect: UnfencedWrite
                jdbc.update(Queue.BILL, job.amount(), job.id());
            });
        }

        static Object lenient() {
            class Lenient extends WrongLocalSubclass {
                @Override void guard(Job job) {}
            }
            return new Lenient();
        }
    }

    static class SubclassKeepsCheck extends Worker {
        void guard(Job job) {
            queue.lock(job);
        }

        public void run(Job job) {
            tx.executeWithoutResult(status -> {
                guard(job);
                jdbc.update(Queue.BILL, job.amount(), job.id());
            });
        }

        static Object named() {
            return new SubclassKeepsCheck() {
                @Override public String toString() {
                    return "named";
                }
            };
        }
    }

    static class WrongEnumConstant extends Worker {
        enum Mode {
            STRICT, LENIENT {
                @Override void guard(Queue queue, Job job) {}
            };

            void guard(Queue queue, Job job) {
                queue.lock(job);
            }
        }

        @Transactional public void run(Job job, Mode mode) {
            mode.guard(queue, job);
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
        }
    }

    static class WrongLambdaInRegistry extends Worker {
        interface Guard {
            void check(Job job);
        }

        static class Strict extends Worker implements Guard {
            @Override public void check(Job job) {
                queue.lock(job);
            }
        }
        final Map<String, Guard> guards = new HashMap<>();

        void register(Guard guard) {
            guards.put("any", guard);
        }

        void relax() {
            register(job -> {});
        }

        @Transactional public void run(Job job) {
            guards.get("any").check(job);
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
        }
    }

    static class WrongDefaultMethodOfCallback extends Worker {
        interface Quiet extends Runnable {
            void work();

            @Override default void run() {
                try {
                    work();
                } catch (Lost e) {
                    return;
                }
            }
        }

        @Transactional public void run(Job job) {
            Runnable check = (Quiet) () -> queue.lock(job);
            check.run();
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
        }
    }

    static class WrongInheritedMethod extends Worker {
        static class Hook {
            void before() {}

            void after() {}
        }

        @Transactional public void run(Job job) {
            Hook hook = new Hook() {
                @Override void after() {
                    queue.lock(job);
                }
            };
            hook.before();
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
        }
    }
}
