package com.example.depot;

import dev.fencing.annotations.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

interface Arbiter { long increment(String key); }

record Grant(long millis) {}

interface Grants { Grant take(); }

class Tokens {
    final LongSupplier source = System::nanoTime;
    Clock clock;
    Arbiter arbiter;
    Grants grants;

    private long seconds() { return clock.millis() / 1000; }

    // expect: EpochNotFromClaim
    @ClaimStatement(externalArbiter = "the lock service")
    long calendar() { return Calendar.getInstance().getTimeInMillis(); }

    // expect: EpochNotFromClaim
    @ClaimStatement(externalArbiter = "the lock service")
    long injected() { Instant time = clock.instant(); return time.toEpochMilli(); }

    // expect: EpochNotFromClaim
    @ClaimStatement(externalArbiter = "the lock service")
    long converted() { return TimeUnit.MILLISECONDS.toSeconds(new GregorianCalendar().getTimeInMillis()); }

    // expect: EpochNotFromClaim
    @ClaimStatement(externalArbiter = "the lock service")
    long helper() { return seconds(); }

    // expect: EpochNotFromClaim
    @ClaimStatement(externalArbiter = "the lock service")
    long supplied() { return source.getAsLong(); }

    // expect: none
    @ClaimStatement(externalArbiter = "the lock service")
    long keyOfTheDay() { return arbiter.increment("token-" + LocalDate.now(clock)); }

    // expect: none
    @ClaimStatement(externalArbiter = "the lock service")
    long accessor() { return grants.take().millis(); }
}
