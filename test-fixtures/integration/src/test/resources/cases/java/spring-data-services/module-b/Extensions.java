package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.NamedLeases;
import dev.fencing.runtime.spring.*;
import jakarta.persistence.*;
import java.time.Duration;
import java.util.*;
import org.springframework.data.jpa.repository.*;
import org.springframework.scheduling.annotation.*;
import org.springframework.transaction.annotation.*;

interface Archiving {
    void archive();
}

class ArchivingImpl implements Archiving {
    EntityManager em;

    @Override
    @FencedWrite("line")
    public void archive() { em.remove(em.getReference(Line.class, 1L)); }
}

interface Lines extends JpaRepository<Line, Long>, Archiving {
    @FencedWrite("line")
    default void zero(long id) { getReferenceById(id).amount = 0; }

    // expect: UnfencedWrite
    default void zeroAll() { findAll().forEach(line -> line.amount = 0); }

    // expect: none
    void deleteByAmount(long amount);
}

@Transactional(propagation = Propagation.REQUIRES_NEW)
@interface Separate {}

abstract class BaseJob {
    FencedJobs jobs;

    public void run() { jobs.runIfFree("a", tx -> work()); }

    @FencedWrite
    abstract void work();
}

class ArchiveJob extends BaseJob {
    Lines lines;
    Extensions extensions;

    @Override
    void work() {
        lines.archive();
        lines.zero(1);
        extensions.separate();
        extensions.listen(lines.getReferenceById(1L));

        // The callback runs on the job's thread, before the job ends.
        // expect: none
        org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization(new Late() { public void afterCommit() { lines.zero(1); } });
    }

    interface Late extends org.springframework.transaction.support.TransactionSynchronization {}
}

@NonJobWriter(tables = "line", reason = "web edits")
class JobAndWeb {
    private NamedLeases leases;
    FencedJobs jobs;
    Lines lines;

    public void edit() { clear(); }

    @Scheduled(fixedRate = 1)
    public void run() throws Exception {
        jobs.runIfFree("a", tx -> clear());

        // expect: UnfencedWrite
        leases.runIfFree("a", "worker", Duration.ofMinutes(1), execution -> clear());
    }

    private void clear() { lines.deleteAll(); }
}

class Extensions implements org.springframework.batch.item.ItemProcessor<Line, Line> {
    Lines lines;
    org.springframework.beans.factory.ObjectProvider<ArchiveJob> provider;

    void outside(ArchiveJob job) {
        job.run();

        // expect: UnfencedWrite
        job.work();

        // expect: UnfencedWrite
        provider.getObject().work();

        // expect: UnfencedWrite
        lines.archive();

        // expect: UnfencedWrite
        lines.zero(1);
    }

    // expect: UnfencedWrite
    @Override public Line process(Line line) { line.amount++; return line; }

    // expect: none
    @FencedWrite @Separate void separate() { lines.deleteAll(); }

    // expect: UnfencedWrite
    @org.springframework.context.event.EventListener void listen(Line line) { line.amount++; }
}
