/**
 * Spring's transactions: what the proxy of a method does, which exceptions roll back, and which objects use the
 * transaction's connection. Start at {@code SpringModel}.
 */
@NullMarked
package dev.fencing.java.jobs.spring;

import org.jspecify.annotations.NullMarked;
