package dev.fencing.finding;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a stored baseline may have recorded in the place of a finding. {@code java.reporting.earlier} finds these
 * reports, and {@code baseline.earlier} matches them with the entries. Nothing else depends on them.
 */
public sealed interface EarlierReports {

    List<CallPaths.Write> reports();

    /** Returns the reports of two findings as one, which are of this kind. */
    EarlierReports and(EarlierReports other);

    /**
     * The places that make an object whose epoch no claim has returned. The finding is where that epoch is presented.
     *
     * @param candidates the names of the members that may make such an object
     * @param reports the places at which the presenting code or its callees are known to
     */
    record Makers(Set<String> candidates, List<CallPaths.Write> reports) implements EarlierReports {
        @Override
        public Makers and(EarlierReports other) {
            Set<String> more = other instanceof Makers makers ? makers.candidates : Set.of();
            return new Makers(
                    Stream.concat(candidates.stream(), more.stream()).collect(Collectors.toSet()), joined(this, other));
        }
    }

    /** Reports of the same fault at other places. */
    sealed interface Moved extends EarlierReports {
        /** Returns the jobs that run the faulty code. The entries must name them all. */
        Set<String> jobs();

        Moved runBy(Set<String> names);
    }

    /** The writes behind the finding. It is accepted if each of them has an entry. */
    record EachWrite(List<CallPaths.Write> reports, Set<String> jobs) implements Moved {
        public static Optional<EarlierReports> of(Stream<CallPaths.Write> reports) {
            return unlessEmpty(new EachWrite(reports.toList(), Set.of()));
        }

        @Override
        public EachWrite runBy(Set<String> names) {
            return new EachWrite(reports, names);
        }

        @Override
        public EachWrite and(EarlierReports other) {
            return new EachWrite(joined(this, other), jobsOf(this, other));
        }
    }

    /** The places at which the fault may have been reported. It is accepted if any of them has an entry. */
    record AnyPlace(List<CallPaths.Write> reports, Set<String> jobs) implements Moved {
        public static Optional<EarlierReports> of(Stream<CallPaths.Write> reports) {
            return unlessEmpty(new AnyPlace(reports.toList(), Set.of()));
        }

        @Override
        public AnyPlace runBy(Set<String> names) {
            return new AnyPlace(reports, names);
        }

        @Override
        public AnyPlace and(EarlierReports other) {
            return new AnyPlace(joined(this, other), jobsOf(this, other));
        }
    }

    private static Optional<EarlierReports> unlessEmpty(EarlierReports found) {
        return found.reports().isEmpty() ? Optional.empty() : Optional.of(found);
    }

    private static List<CallPaths.Write> joined(EarlierReports one, EarlierReports other) {
        return Stream.concat(one.reports().stream(), other.reports().stream()).toList();
    }

    private static Set<String> jobsOf(Moved one, EarlierReports other) {
        Set<String> more = other instanceof Moved moved ? moved.jobs() : Set.of();
        return Stream.concat(one.jobs().stream(), more.stream()).collect(Collectors.toSet());
    }
}
