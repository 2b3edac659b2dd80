package dev.fencing.input.flyway;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The parts of a Flyway file name, such as {@code V1.2__add_stock.sql}.
 *
 * @param version empty for repeatable migrations
 * @param writtenVersion the version with its original separators and leading zeros
 * @see <a href="https://documentation.red-gate.com/flyway/flyway-concepts/migrations">Flyway: migrations</a>
 */
record FlywayName(Kind kind, Version version, String writtenVersion, String description) {

    /** What Flyway does with a file. */
    enum Kind {
        /** Runs once, in version order. */
        VERSIONED,
        /**
         * A file such as {@code B5__init.sql}. On an empty database, it runs instead of all migrations up to its own
         * version.
         */
        BASELINE,
        /** Runs after the versioned migrations, and again whenever its content has changed. */
        REPEATABLE,
        /** Reverts a version, and runs only on request. */
        UNDO
    }

    /** A migration's version, such as 1.2. Numbers are compared from left to right, and 1.2 equals 1.2.0. */
    record Version(List<BigInteger> numbers) implements Comparable<Version> {

        Version {
            numbers = List.copyOf(numbers);
        }

        static Version of(String text) {
            List<BigInteger> numbers = new ArrayList<>();
            for (String number : text.split("[._]", -1)) {
                numbers.add(new BigInteger(number));
            }
            while (numbers.size() > 1 && numbers.get(numbers.size() - 1).signum() == 0) {
                numbers.remove(numbers.size() - 1);
            }
            return new Version(numbers);
        }

        @Override
        public int compareTo(Version other) {
            // Trailing zeros have been removed, so a version is less than any that continues it.
            return Arrays.compare(numbers.toArray(BigInteger[]::new), other.numbers.toArray(BigInteger[]::new));
        }
    }
}
