package com.example.depot;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

class Stock {
    static final String SET = "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = 'a' AND writer_epoch < ?";
    JdbcTemplate jdbc;

    @FencedWrite("inventory")
    int clear(@FencingEpoch long epoch) { return jdbc.update(SET, epoch, epoch); }
}

interface Tokens { @ClaimStatement(externalArbiter = "the lock service") long next(); }

interface Shelf { boolean empty(); }

class Shelves implements Shelf {
    Stock stock;
    Tokens tokens;

    int inJob() { return stock.clear(CurrentJob.execution().orElseThrow().token().epoch()); }

    int withToken() { return stock.clear(tokens.next()); }

    public boolean empty() { return inJob() == 1; }

    boolean wholeRun() {
        if (stock.clear(tokens.next()) == 0) return false;
        return true;
    }

    int allOrNone(int total) {
        if (inJob() == 0) return 0;
        return total;
    }

    static final int NONE = 0;

    int allOrMinusOne(int total) {
        if (inJob() == 0) return -1;
        return total;
    }

    int allOrConstant(int total) {
        return inJob() == 0 ? NONE : total;
    }

    int unlessEmpty(int total) {
        if (total == 0) return 0;
        return inJob();
    }

    boolean step() {
        if (inJob() == 0) return false;
        System.out.println("stored");
        return true;
    }

    TransactionTemplate transactions;

    boolean stepInTransaction() {
        Boolean stored = transactions.execute(status -> {
            if (inJob() == 0) return false;
            return true;
        });
        return Boolean.TRUE.equals(stored);
    }

    int countInTransaction() { return transactions.execute(status -> inJob()); }

    boolean passesOnAStep() { return stepWith(CurrentJob.execution().orElseThrow().token().epoch()); }

    boolean stepWith(@FencingEpoch long epoch) {
        if (stock.clear(epoch) == 0) return false;
        return true;
    }

    boolean passesOnATest() { return testWith(CurrentJob.execution().orElseThrow().token().epoch()); }

    boolean testWith(@FencingEpoch long epoch) { return stock.clear(epoch) == 1; }

    int size() {
        if (inJob() == 0) throw new IllegalStateException();
        return 3;
    }
}

interface Bin { int empty(); }

class RealBin implements Bin {
    Shelves shelves;

    public int empty() { return shelves.inJob(); }
}

class DryBin implements Bin {
    public int empty() { return 0; }
}

class Recount {
    Bin bin;
    Shelves shelves;
    Shelf shelf;

    // expect: FencedResultIgnored
    @FencedJob(value = "a", transactions = FencedJob.Transactions.ONE) public void drops() { shelves.inJob(); }

    // expect: FencedResultIgnored
    public void dropsWithToken() { shelves.withToken(); }

    // expect: FencedResultIgnored
    @FencedJob(value = "b", transactions = FencedJob.Transactions.ONE) public void dropsBehindAnInterface() { shelf.empty(); }

    // expect: UnverifiableEpoch
    @FencedJob(value = "e", transactions = FencedJob.Transactions.ONE) public void dropsOfAGuessedCallee() { bin.empty(); }

    // expect: none
    @FencedJob(value = "c", transactions = FencedJob.Transactions.ONE) public void tests() { if (!shelf.empty()) throw new IllegalStateException(); }

    // expect: none
    public void dropsAfterAWholeRun() { shelves.wholeRun(); }

    // expect: none
    @FencedJob(value = "f", transactions = FencedJob.Transactions.ONE) public void logsTheSizeOfARun() { System.out.println(shelves.allOrNone(5)); }

    // expect: FencedResultIgnored
    @FencedJob(value = "h", transactions = FencedJob.Transactions.ONE) public void dropsACountBesideALiteral() { shelves.unlessEmpty(5); }

    // expect: none
    @FencedJob(value = "i", transactions = FencedJob.Transactions.ONE) public void logsANegativeSize() { System.out.println(shelves.allOrMinusOne(5)); }
    @FencedJob(value = "j", transactions = FencedJob.Transactions.ONE) public void logsAConstantSize() { System.out.println(shelves.allOrConstant(5)); }

    // expect: none
    @FencedJob(value = "g", transactions = FencedJob.Transactions.ONE) public void endsWithAStepThatStops() { shelves.step(); }

    // expect: none
    @FencedJob(value = "k", transactions = FencedJob.Transactions.ONE) public void endsWithATransactionThatStops() { shelves.stepInTransaction(); }

    // expect: FencedResultIgnored
    @FencedJob(value = "l", transactions = FencedJob.Transactions.ONE) public void dropsTheCountOfATransaction() { shelves.countInTransaction(); }

    // expect: none
    @FencedJob(value = "m", transactions = FencedJob.Transactions.ONE) public void endsWithAStepBehindAFacade() { shelves.passesOnAStep(); }

    // expect: FencedResultIgnored
    @FencedJob(value = "n", transactions = FencedJob.Transactions.ONE) public void dropsATestBehindAFacade() { shelves.passesOnATest(); }

    // expect: none
    @FencedJob(value = "d", transactions = FencedJob.Transactions.ONE) public void dropsAnotherNumber() { shelves.size(); }
}
