package shop;

import dev.fencing.annotations.FencedJob;
import org.springframework.stereotype.Component;

@Component
final class Closed implements Runnable {
    // expect: InvalidJob
    @FencedJob("closed")
    @Override
    public void run() {}
}

@Component
record Compact() implements Runnable {
    // expect: InvalidJob
    @FencedJob("compact")
    @Override
    public void run() {}
}

abstract class Base {
    // expect: InvalidJob
    @FencedJob("inherited")
    public void run() {}
}

@Component
final class Heir extends Base {}

@Component("final")
class Open implements Runnable {
    // expect: none
    @FencedJob("open")
    @Override
    public void run() {}
}
