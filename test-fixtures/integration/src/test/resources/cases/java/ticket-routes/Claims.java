package com.example.routes;

import dev.fencing.annotations.ClaimStatement;
import dev.fencing.annotations.FencingEpoch;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.jdbc.core.JdbcTemplate;

class Claims {

    record Lease(long id, @FencingEpoch UUID ticket) {}

    record Replaced(UUID ticket) {
        Replaced {
            ticket = new UUID(0, 0);
        }
    }

    static class Attempt {
        static final UUID SHARED = UUID.randomUUID();
        final UUID own = UUID.randomUUID();
        private final UUID given;

        Attempt(UUID given) {
            this.given = given;
        }

        UUID getGiven() {
            return given;
        }
    }

    interface Generator {
        UUID next();
    }

    static class RandomGenerator implements Generator {
        public UUID next() {
            return UUID.randomUUID();
        }
    }

    interface Source {
        UUID next();
    }

    static class RandomSource implements Source {
        public UUID next() {
            return UUID.randomUUID();
        }
    }

    private static final String CLAIM = "UPDATE jobs SET status = 'claimed', ticket = ? WHERE id = ? AND status = 'new'";

    private final Supplier<UUID> random = () -> UUID.randomUUID();
    private final Supplier<UUID> constant = () -> Attempt.SHARED;
    private final Supplier<UUID> given;
    private final Supplier<UUID> captured;
    private final Attempt kept = new Attempt(UUID.randomUUID());
    Supplier<UUID> replaceable = UUID::randomUUID;
    Generator generator;
    Source source = () -> Attempt.SHARED;
    JdbcTemplate jdbc;

    Claims() {
        this(UUID::randomUUID);
    }

    Claims(Supplier<UUID> given) {
        UUID ticket = UUID.randomUUID();
        this.given = given;
        this.captured = () -> ticket;
    }

    // expect: none
    @ClaimStatement
    boolean fromASupplier(long id) {
        return jdbc.update(CLAIM, random.get(), id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean fromAConstantSupplier(long id) {
        return jdbc.update(CLAIM, constant.get(), id) == 1;
    }

    // expect: none
    @ClaimStatement
    boolean fromAGivenSupplier(long id) {
        return jdbc.update(CLAIM, given.get(), id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean fromACapturedValue(long id) {
        return jdbc.update(CLAIM, captured.get(), id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean fromAReplaceableSupplier(long id) {
        return jdbc.update(CLAIM, replaceable.get(), id) == 1;
    }

    // expect: none
    @ClaimStatement
    boolean fromAGenerator(long id) {
        return jdbc.update(CLAIM, generator.next(), id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean fromAGeneratorThatMayBeALambda(long id) {
        return jdbc.update(CLAIM, source.next(), id) == 1;
    }

    // expect: none
    @ClaimStatement
    boolean madeByAnInitializer(long id) {
        return jdbc.update(CLAIM, new Attempt(null).own, id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean staticBehindAnObject(long id) {
        return jdbc.update(CLAIM, new Attempt(null).SHARED, id) == 1;
    }

    // expect: none
    @ClaimStatement
    boolean throughAConstructor(long id) {
        return jdbc.update(CLAIM, new Attempt(UUID.randomUUID()).getGiven(), id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean constantThroughAConstructor(long id) {
        return jdbc.update(CLAIM, new Attempt(Attempt.SHARED).getGiven(), id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean ofAKeptObject(long id) {
        return jdbc.update(CLAIM, kept.own, id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean replacedByAConstructor(long id) {
        return jdbc.update(CLAIM, new Replaced(UUID.randomUUID()).ticket(), id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean boundReference(long id) {
        Supplier<String> text = UUID.randomUUID()::toString;
        while (jdbc.update(CLAIM, text.get(), id) == 1) {}
        return false;
    }

    // expect: none
    @ClaimStatement
    boolean throughARecord(long id) {
        Lease lease = new Lease(id, UUID.randomUUID());
        return jdbc.update(CLAIM, lease.ticket(), id) == 1;
    }

    // expect: none
    @ClaimStatement
    boolean givenARecord(long id, Lease lease) {
        return jdbc.update(CLAIM, lease.ticket(), id) == 1;
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean givenARecordInALoop(long id, Lease lease) {
        return jdbc.update(CLAIM, lease.ticket(), id) == 1;
    }

    boolean caller(long id) {
        Lease lease = new Lease(id, UUID.randomUUID());
        while (givenARecordInALoop(id, lease)) {}
        return givenARecord(id, new Lease(id, UUID.randomUUID()));
    }

    // expect: none
    @ClaimStatement
    boolean inASetter(long id) {
        UUID ticket = UUID.randomUUID();
        return jdbc.update(CLAIM, statement -> {
            statement.setObject(1, ticket);
            statement.setLong(2, id);
        }) == 1;
    }

    // expect: none
    @ClaimStatement
    boolean inAnOptional(Optional<Long> free) {
        UUID ticket = UUID.randomUUID();
        return free.map(id -> jdbc.update(CLAIM, ticket, id) == 1).orElse(false);
    }

    // expect: none
    @ClaimStatement
    boolean inACallback(long id) {
        UUID ticket = UUID.randomUUID();
        return once(() -> jdbc.update(CLAIM, ticket, id) == 1);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean inARepeatedCallback(long id) {
        UUID ticket = UUID.randomUUID();
        return twice(() -> jdbc.update(CLAIM, ticket, id) == 1);
    }

    // expect: none
    @ClaimStatement
    boolean givenToACallback(long id) {
        return withTicket(ticket -> jdbc.update(CLAIM, ticket, id) == 1);
    }

    // expect: UnfencedClaim
    @ClaimStatement
    boolean constantGivenToACallback(long id) {
        return withConstant(ticket -> jdbc.update(CLAIM, ticket, id) == 1);
    }

    boolean once(Supplier<Boolean> work) {
        return work.get();
    }

    boolean twice(Supplier<Boolean> work) {
        return work.get() && work.get();
    }

    boolean withTicket(Function<UUID, Boolean> work) {
        return work.apply(UUID.randomUUID());
    }

    boolean withConstant(Function<UUID, Boolean> work) {
        return work.apply(Attempt.SHARED);
    }

    @ClaimStatement
    Lease inHelpers(long id) {
        return id > 0 ? take(id) : takeWithConstant(id);
    }

    // expect: none
    private Lease take(long id) {
        UUID ticket = UUID.randomUUID();
        return jdbc.update(CLAIM, ticket, id) == 1 ? new Lease(id, ticket) : null;
    }

    // expect: UnfencedClaim
    private Lease takeWithConstant(long id) {
        UUID ticket = new UUID(0, id);
        return jdbc.update(CLAIM, ticket, id) == 1 ? new Lease(id, ticket) : null;
    }
}
