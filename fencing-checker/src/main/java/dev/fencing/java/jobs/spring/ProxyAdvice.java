package dev.fencing.java.jobs.spring;

import java.util.Optional;

/**
 * What the proxy of a bean does around one of its methods.
 *
 * @param isInterceptedOutside whether other advice may run around the transaction
 * @param isInterceptedInside whether an aspect of the application may run inside it
 */
public record ProxyAdvice(
        Optional<TransactionRules> transaction,
        boolean isJdbiTransaction,
        boolean isAsynchronous,
        boolean isInterceptedOutside,
        boolean isInterceptedInside,
        Optional<ProxyDoubt> doubt) {

    /** Whether the proxy does anything that matters here. */
    public boolean isPresent() {
        return transaction.isPresent() || isAsynchronous || isInterceptedOutside;
    }
}
