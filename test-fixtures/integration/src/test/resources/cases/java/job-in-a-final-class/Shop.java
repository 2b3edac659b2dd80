package shop;

import dev.fencing.annotations.FencedJob;
import org.springframework.stereotype.Component;

@Component
final class Closed implements Runnable {
    // expect: UnproxiedJob
    @FencedJob(value = "closed", transactions = FencedJob.Transactions.ONE)
    @Override
    public void run() {}
}

@Component
record Compact() implements Runnable {
    // expect: UnproxiedJob
    @FencedJob(value = "compact", transactions = FencedJob.Transactions.ONE)
    @Override
    public void run() {}
}

abstract class Base {
    // expect: UnproxiedJob
    @FencedJob(value = "inherited", transactions = FencedJob.Transactions.ONE)
    public void run() {}
}

@Component
final class Heir extends Base {}

@Component("final")
class Open implements Runnable {
    // expect: none
    @FencedJob(value = "open", transactions = FencedJob.Transactions.ONE)
    @Override
    public void run() {}
}
