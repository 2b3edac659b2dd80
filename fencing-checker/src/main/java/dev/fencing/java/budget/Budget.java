package dev.fencing.java.budget;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Bounds all work on one member. It counts steps rather than time, so a result is the same on every machine.
 *
 * <p>A budget is bound to the thread while its work runs, so no part of the analysis can miss it. When it is exhausted,
 * the work is abandoned wherever it is. A result that outlives the member, such as a summary, must therefore be
 * computed {@linkplain #separately separately}.
 */
public final class Budget {
    /** A step is about as much work as visiting one piece of a string or one element of a list. */
    public static final long MAX_STEPS = 50_000_000;

    /** Names that limit in a message. */
    public static final String LIMIT = String.format(Locale.ROOT, "the limit of %,d steps", MAX_STEPS);

    private static final ThreadLocal<@Nullable Budget> CURRENT = new ThreadLocal<>();

    private static final ThreadLocal<@Nullable Total> TOTAL = new ThreadLocal<>();

    private long steps;
    private long visits;
    private @Nullable Total total;

    /** Runs work at the expense of this budget, and returns its result unless the budget is exhausted. */
    public <T> Optional<T> run(Supplier<T> work) {
        if (isExhausted()) {
            return Optional.empty();
        }
        Budget outer = CURRENT.get();
        CURRENT.set(this);
        total = TOTAL.get();
        try {
            T result = work.get();
            return isExhausted() ? Optional.empty() : Optional.of(result);
        } catch (Exhausted abandoned) {
            return Optional.empty();
        } finally {
            CURRENT.set(outer);
        }
    }

    /** Runs work at the expense of this budget, and returns whether it finished. */
    public boolean attempt(Runnable work) {
        return run(() -> {
                    work.run();
                    return true;
                })
                .isPresent();
    }

    /** Runs work with a budget of its own, so that its result does not depend on which member asks first. */
    public static <T> Optional<T> separately(Supplier<T> work) {
        return new Budget().run(work);
    }

    /**
     * Runs work whose budgets may take only so many steps together, and returns its result unless they take more. Even
     * a separate computation is then abandoned, so the work must not share its caches with other work.
     */
    public static <T> Optional<T> inTotal(long limit, Supplier<T> work) {
        TOTAL.set(new Total(limit));
        try {
            return Optional.of(work.get());
        } catch (TotalExhausted abandoned) {
            return Optional.empty();
        } finally {
            TOTAL.remove();
        }
    }

    /** Charges the current budget, and abandons its work if that exhausts it. */
    public static void spend(long amount) {
        Budget current = CURRENT.get();
        if (current != null) {
            current.steps += amount;
            if (current.total != null) {
                current.total.spend(amount);
            }
            if (current.isExhausted()) {
                throw new Exhausted();
            }
        }
    }

    /**
     * Charges for visiting some nodes of a tree or a graph. That may happen while a shared result is being built, so
     * the work is abandoned only by the next {@link #spend}.
     */
    public static void visit(long nodes) {
        Budget current = CURRENT.get();
        if (current != null) {
            current.visits += nodes;
            if (current.total != null) {
                current.total.left -= nodes;
            }
        }
    }

    /** Returns what the current budget has {@linkplain #spend spent}. Visits are left out, because caches save some. */
    public static long spent() {
        Budget current = CURRENT.get();
        return current == null ? 0 : current.steps;
    }

    /** Whether the current budget is exhausted. */
    public static boolean isSpent() {
        Budget current = CURRENT.get();
        return current != null && current.isExhausted();
    }

    public long steps() {
        return steps + visits;
    }

    public boolean isExhausted() {
        return steps() > MAX_STEPS;
    }

    private static final class Total {
        private long left;

        Total(long limit) {
            left = limit;
        }

        void spend(long amount) {
            left -= amount;
            if (left < 0) {
                throw new TotalExhausted();
            }
        }
    }

    /** It is an error, so that it passes the handlers that turn the failure of one file into a finding. */
    private static final class TotalExhausted extends Error {
        TotalExhausted() {
            super(null, null, false, false);
        }
    }

    private static final class Exhausted extends RuntimeException {
        Exhausted() {
            super(null, null, false, false);
        }
    }
}
