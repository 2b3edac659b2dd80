package dev.fencing.sqlrules.survey;

import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Breaks a tie where the moves fit two readings: renewing an expired password link looks just like taking a lock. */
final class ColumnNames {
    static final Predicate<String> LEASE = named("(?<!re)lease|(?<![bc]|un)lock|claim|heartbeat|held|picked");
    static final Predicate<String> EXPIRY = named("until|exp|deadline|next|due|visible|available");
    static final Predicate<String> HOLDER = named("worker|holder|owner|(locked|claimed|leased|picked)_?by");
    static final Predicate<String> EPOCH = named("epoch|fenc|generation$|version|attempt");
    static final Predicate<String> TICKET = named("token|ticket|(claim|lease|lock)_?id");

    /**
     * The statuses in which no worker holds a row. Ending a contract looks just like claiming a job without a lease.
     */
    static final Predicate<String> FINAL_STATUS =
            named("(?i)^(completed?|done|finished|ended|closed|expired|cancell?ed|terminated)$");

    private ColumnNames() {}

    private static Predicate<String> named(String pattern) {
        return Pattern.compile(pattern).asPredicate();
    }
}
