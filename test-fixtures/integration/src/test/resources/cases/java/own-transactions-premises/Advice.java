package shop;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Pointcut;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.annotation.Transactional;

/** Advice counts wherever its pointcut may apply, unless it only calls the method. */
class Advice {
    static class Measured extends Worker {
        @Autowired Guard guard;

        @Transactional public void run(Job job) {
            jdbc.update(Queue.BILL, job.amount(), job.id());
            guard.measured(job);
        }

        static class Guard extends Worker {
            public void measured(Job job) {
                queue.lock(job);
            }
        }

        @Around("execution(* *(..))") Object measure(ProceedingJoinPoint call) throws Throwable {
            if (call.getArgs().length == 0) {
                return call.proceed();
            }
            Object result = null;
            try {
                result = call.proceed();
            } catch (RuntimeException e) {
                System.err.println(e);
                throw e;
            }
            return result;
        }
    }

    static class AdvisedElsewhere extends Worker {
        @Autowired Guard guard;

        @Transactional public void run(Job job) {
            jdbc.update(Queue.BILL, job.amount(), job.id());
            guard.plain(job);
        }

        static class Guard extends Worker {
            public void plain(Job job) {
                queue.lock(job);
            }
        }

        @Around("within(shop.web..*) && execution(public * *(..))") Object hide(ProceedingJoinPoint call) {
            return null;
        }
    }

    static class WrongSwallowed extends Worker {
        @Autowired Guard guard;

        @Transactional public void run(Job job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
            guard.swallowed(job);
        }

        static class Guard extends Worker {
            public void swallowed(Job job) {
                queue.lock(job);
            }
        }

        @Pointcut("execution(void shop..Guard.swallow*(..))") void guards() {}

        @Around("within(shop.web..*) || guards()") Object hide(ProceedingJoinPoint call) throws Throwable {
            try {
                return call.proceed();
            } catch (Lost e) {
                return null;
            }
        }
    }

    static class WrongSkipped extends Worker {
        @Autowired Guard guard;

        @Transactional public void run(Job job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount(), job.id());
            guard.skipped(job);
        }

        static class Guard extends Worker {
            public void skipped(Job job) {
                queue.lock(job);
            }
        }

        static class Switch implements MethodInterceptor {
            boolean isOn;

            @Override public Object invoke(MethodInvocation call) throws Throwable {
                return isOn ? call.proceed() : null;
            }
        }

        @Bean NameMatchMethodPointcutAdvisor advisor() {
            NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(new Switch());
            advisor.addMethodName("skip*");
            return advisor;
        }
    }
}
