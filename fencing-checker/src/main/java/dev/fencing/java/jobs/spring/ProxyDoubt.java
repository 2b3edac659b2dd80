package dev.fencing.java.jobs.spring;

import dev.fencing.java.program.resolve.Member;

/** Why a method may behave otherwise than its code and annotations say. */
public sealed interface ProxyDoubt {

    /** An aspect or interceptor of the application may skip it, or replace its result or exception. */
    record Advised(Member advice) implements ProxyDoubt {}

    /** Spring may ignore its {@code @Transactional}. */
    record IgnoredAnnotation() implements ProxyDoubt {}

    /** It is a suspending function, whose transaction ends when it first suspends. */
    record Suspending() implements ProxyDoubt {}
}
