package example.depot;

import static example.depot.Crates.Size.Small;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Sweep {
    JdbcTemplate jdbc;
    Crates crates;

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void constantAsArgument() {
        crates.resize(Crates.Size.Small);
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void importedConstant() {
        crates.resize(Small);
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void constantInAVariable() {
        var size = Crates.Size.Small;
        crates.resize(size);
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void constantAsReceiver() {
        Crates.Size.Small.close(jdbc);
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void staticField() {
        Crates.Shared.resize(Crates.Size.large);
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void fieldOfAField() {
        Crates.Shared.Next.resize(null);
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void fieldOfAVariable() {
        Crates first = crates;
        first.Next.resize(null);
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void classInLowerCase() {
        legacy.close(jdbc);
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void innerClass() {
        crates.new Lid().close();
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void innerClassInAVariable() {
        var lid = crates.new Lid();
        lid.close();
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void constructorOfAnInnerClass() {
        crates.new Seal();
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void compactConstructor() {
        new Crates.Receipt(jdbc);
    }
}
