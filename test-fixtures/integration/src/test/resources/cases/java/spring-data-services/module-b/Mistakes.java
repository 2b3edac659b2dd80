package shop;

import dev.fencing.runtime.NamedLeases;
import dev.fencing.runtime.spring.*;
import jakarta.persistence.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;
import org.springframework.data.domain.*;
import org.springframework.transaction.annotation.*;
import org.springframework.transaction.support.TransactionTemplate;

class Mistakes {
    private NamedLeases leases;
    Invoices invoices;
    Customers customers;
    Office office;
    FencedJobs jobs;
    FencedTransactions transactions;
    TransactionTemplate template;
    EntityManagerFactory factory;
    ExecutorService executor;
    Invoice current;

    record Work(Invoice invoice, int attempt) {}

    // expect: UnfencedWrite
    Consumer<Invoice> payer = invoice -> invoice.setStatus(Status.PAID);

    @Transactional
    void plain(Work work, Invoice[] batch, boolean fresh) throws Exception {
        // expect: UnfencedWrite
        invoices.require(1).setStatus(Status.PAID);

        // expect: UnfencedWrite
        invoices.findByIdIn(List.of()).iterator().next().remind();

        // expect: UnfencedWrite
        for (var invoice : invoices.findByStatus(Status.SENT, Pageable.unpaged())) { invoice.discount(); }

        // expect: UnfencedWrite
        office.show(1).line(0).ifPresent(line -> line.amount = 0);

        // expect: UnfencedWrite
        current.lines().get(0).invoice.add(1);

        // expect: UnfencedWrite
        work.invoice().touch();

        // expect: UnfencedWrite
        batch[0].due.setTime(0);

        // expect: UnfencedWrite
        this.current.scan[0] = 1;

        // expect: UnfencedWrite
        current.terms.setDays(1);

        // expect: UnfencedWrite
        current.terms.notes.put("a", "b");

        // expect: UnfencedWrite
        (fresh ? new Invoice() : current).add(1);

        // expect: UnfencedWrite
        customers.require(1).invoices.add(new Invoice());

        // expect: UnfencedWrite
        customers.findAll().stream().flatMap(each -> each.invoices.stream()).sorted().limit(2).forEach(Invoice::discount);

        // expect: UnfencedWrite
        Optional.ofNullable(current).filter(each -> each.sum() > 0).ifPresent(this::pay);

        // expect: UnfencedWrite
        Collections.max(invoices.findAll()).discount();

        // expect: UnfencedWrite
        template.execute(status -> invoices.require(1)).discount();

        // expect: UnfencedWrite
        executor.submit(() -> invoices.require(1)).get().discount();

        // expect: UnfencedWrite
        CompletableFuture.supplyAsync(() -> invoices.require(1)).thenAccept(each -> each.discount());

        // expect: UnfencedWrite
        with(1, each -> each.discount());

        // expect: UnfencedWrite
        first(invoices.findAll()).discount();

        // expect: UnfencedWrite
        payAll(new Invoice(), current);

        // expect: UnfencedWrite
        ping(current, 3);

        // expect: UnfencedWrite
        new Line(current, 1).invoice.discount();

        // expect: IndirectWrite
        customers.deleteAll();
    }

    void loop() {
        Invoice invoice = new Invoice();
        while (invoice != null) {
            // expect: UnfencedWrite
            invoice.add(1);

            invoice = invoices.require(1);
        }
    }

    void filled() {
        List<Invoice> all = new ArrayList<>();
        fill(all);
        Map<Long, Invoice> byId = new HashMap<>();
        Invoice filed = new Invoice();
        office.file(filed);

        // expect: UnfencedWrite
        all.forEach(Invoice::remind);

        // expect: UnfencedWrite
        byId.computeIfAbsent(1L, invoices::require).remind();

        // expect: UnfencedWrite
        filed.remind();
    }

    void late() throws Exception {
        List<Runnable> queue = new ArrayList<>();

        // expect: UnfencedWrite
        jobs.runIfFree("a", tx -> queue.add(() -> invoices.deleteAll()));

        // expect: UnfencedWrite
        jobs.runIfFree("a", tx -> invoices.findAll().stream().peek(Invoice::remind).parallel().count());

        // expect: none
        jobs.runIfFree("a", tx -> office.pay(current));

        // expect: UnfencedWrite
        leases.runIfFree("a", "worker", Duration.ofMinutes(1), run -> transactions.inTransaction(run, tx -> invoices.require(1)).remind());

        jobs.runIfFree("a", tx -> { handOff(current); ownSession(); });
    }

    // expect: UnfencedWrite
    private void handOff(Invoice invoice) { executor.execute(invoice::remind); }

    // expect: none
    private void ownSession() { factory.createEntityManager().find(Invoice.class, 1).remind(); }

    private void fill(List<Invoice> all) { all.addAll(invoices.findAll()); }
    private void with(long id, Consumer<Invoice> action) { action.accept(invoices.require(id)); }
    private static <T> T first(List<T> all) { return all.get(0); }
    private void pay(Invoice invoice) { invoice.setStatus(Status.PAID); }
    private void payAll(Invoice... all) { Arrays.stream(all).forEach(this::pay); }
    private void ping(Invoice invoice, int left) { if (left > 0) { pong(invoice, left); } }
    private void pong(Invoice invoice, int left) { ping(invoice, left - 1); pay(invoice); }
}
