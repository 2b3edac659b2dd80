package com.example.depot;

import dev.fencing.annotations.FencedJob;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.jdbc.core.JdbcTemplate;

class Nightly {
    JdbcTemplate jdbc;
    CompletableFuture<String> later;

    @FencedJob(value = "nightly", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void run(Consumer<String> first) {
        // expect: none
        now(key -> jdbc.update("DELETE FROM parcel"));

        // expect: none
        first.andThen(key -> jdbc.update("DELETE FROM parcel")).accept("a");

        // expect: UnfencedWrite
        afterwards(key -> jdbc.update("DELETE FROM parcel"));

        // expect: UnfencedWrite
        composedAfterwards(key -> jdbc.update("DELETE FROM parcel"));

        // expect: UnfencedWrite
        later.thenAccept(first.andThen(key -> jdbc.update("DELETE FROM parcel")));
    }

    private void now(Consumer<String> step) {
        step.andThen(System.out::println).accept("a");
    }

    private void afterwards(Consumer<String> step) {
        later.thenAccept(step.andThen(System.out::println));
    }

    private void composedAfterwards(Function<String, Integer> step) {
        later.thenApply(step.compose(String::trim));
    }
}
