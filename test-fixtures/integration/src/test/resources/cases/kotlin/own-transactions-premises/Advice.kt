package shop

import org.aopalliance.intercept.MethodInterceptor
import org.aopalliance.intercept.MethodInvocation
import org.aspectj.lang.ProceedingJoinPoint
import org.aspectj.lang.annotation.Around
import org.aspectj.lang.annotation.Pointcut
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.context.annotation.Bean
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

/** Advice counts wherever its pointcut may apply, unless it only calls the method. */
class Advice {
    @Service class Measured : Worker() {
        @Autowired lateinit var guard: Guard

        @Transactional fun run(job: Job) {
            jdbc.update(Queue.BILL, job.amount, job.id)
            guard.measured(job)
        }

        @Service class Guard : Worker() {
            fun measured(job: Job) {
                queue.lock(job)
            }
        }

        @Around("execution(* *(..))") fun measure(call: ProceedingJoinPoint): Any? {
            if (call.args.size == 0) {
                return call.proceed()
            }
            var result: Any? = null
            try {
                result = call.proceed()
            } catch (e: RuntimeException) {
                System.err.println(e)
                throw e
            }
            return result
        }
    }

    @Service class AdvisedElsewhere : Worker() {
        @Autowired lateinit var guard: Guard

        @Transactional fun run(job: Job) {
            jdbc.update(Queue.BILL, job.amount, job.id)
            guard.plain(job)
        }

        @Service class Guard : Worker() {
            fun plain(job: Job) {
                queue.lock(job)
            }
        }

        @Around("within(shop.web..*) && execution(public * *(..))") fun hide(call: ProceedingJoinPoint): Any? {
            return null
        }
    }

    @Service class WrongSwallowed : Worker() {
        @Autowired lateinit var guard: Guard

        @Transactional fun run(job: Job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
            guard.swallowed(job)
        }

        @Service class Guard : Worker() {
            fun swallowed(job: Job) {
                queue.lock(job)
            }
        }

        @Pointcut("execution(void shop..Guard.swallow*(..))") fun guards() {}

        @Around("within(shop.web..*) || guards()") fun hide(call: ProceedingJoinPoint): Any? {
            try {
                return call.proceed()
            } catch (e: Lost) {
                return null
            }
        }
    }

    @Service class WrongSkipped : Worker() {
        @Autowired lateinit var guard: Guard

        @Transactional fun run(job: Job) {
            // expect: UnfencedWrite
            jdbc.update(Queue.BILL, job.amount, job.id)
            guard.skipped(job)
        }

        @Service class Guard : Worker() {
            fun skipped(job: Job) {
                queue.lock(job)
            }
        }

        class Switch : MethodInterceptor {
            var isOn = false

            override fun invoke(call: MethodInvocation): Any? {
                return if (isOn) call.proceed() else null
            }
        }

        @Bean fun advisor(): NameMatchMethodPointcutAdvisor {
            val advisor = NameMatchMethodPointcutAdvisor(Switch())
            advisor.addMethodName("skip*")
            return advisor
        }
    }
}
