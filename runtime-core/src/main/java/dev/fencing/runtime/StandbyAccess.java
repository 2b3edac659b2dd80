package dev.fencing.runtime;

import dev.fencing.runtime.internal.standby.Origin;
import java.time.Duration;
import java.util.function.Predicate;

/** Lets the Spring integration say how a job that stands by is called again. Not part of the API. */
public final class StandbyAccess {

    private StandbyAccess() {}

    public static NamedLeases from(NamedLeases leases, Origin origin) {
        return leases.from(origin);
    }

    public static void watch(NamedLeases leases, String name, Duration lease, Origin.Schedule schedule) {
        leases.watch(name, lease, schedule);
    }

    public static void watch(NamedLeases leases, Predicate<String> family, Duration lease, Origin.Schedule schedule) {
        leases.watch(family, lease, schedule);
    }

    public static void stop(NamedLeases leases) {
        leases.stopStandingBy();
    }
}
