package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.FencedTransaction;
import dev.fencing.runtime.spring.*;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;
import org.springframework.data.domain.*;
import org.springframework.data.jpa.repository.*;
import org.springframework.scheduling.annotation.*;
import org.springframework.transaction.annotation.*;

interface Dunning {
    @FencedWrite({"invoice", "line"})
    int remindAll();
}

abstract class Crud<T> {
    JpaRepository<T, Long> repository;

    @FencedWrite
    public T store(T entity) { return repository.save(entity); }
}

@Transactional
class DunningService extends Crud<Invoice> implements Dunning {
    Invoices invoices;
    org.springframework.jdbc.core.simple.JdbcClient jdbc;

    @Override
    public int remindAll() {
        var due = invoices.findByStatus(Status.SENT, Pageable.unpaged());
        due.forEach(Invoice::remind);
        update(1, invoice -> invoice.add(5));
        jdbc.sql("DELETE FROM line WHERE amount = 0").update();
        return invoices.saveAll(due).size();
    }

    @FencedWrite({"invoice", "line"})
    public void purge(FencedTransaction tx, dev.fencing.runtime.FencingToken token) { invoices.deleteAll(); }

    private void update(long id, Consumer<Invoice> change) {
        invoices.findById(id).ifPresent(Objects.requireNonNull(change));
    }
}

class Correct {
    FencedJobs jobs;
    Dunning dunning;
    DunningService service;
    Invoices invoices;
    Customers customers;
    Office office;

    record Request(Status status, List<Long> amounts, long customer) {}

    static class Summary {
        Status status;

        void setStatus(Status status) { this.status = status; }
    }

    @Scheduled(fixedRate = 1)
    void run() {
        try {
            jobs.runIfFree("dunning", tx -> {
                dunning.remindAll();
                service.store(new Invoice());
                service.purge(tx, tx.token());
                office.show(1).remind();
                Consumer<Invoice> remind = Invoice::remind;
                invoices.findAll().forEach(remind);
                invoices.findAll().parallelStream().filter(each -> each.sum() > 0).toList().forEach(Invoice::remind);
                invoices.findById(1L).ifPresentOrElse(invoices::delete, () -> invoices.save(new Invoice()));
                "1".lines().map(Long::valueOf).forEach(invoices::deleteById);
                "1".lines().filter(line -> !line.isEmpty()).map(line -> invoices.save(new Invoice())).toList();
                for (Customer customer : customers.findAll()) {
                    try {
                        customers.delete(customer);
                    } catch (IllegalStateException e) {
                        System.err.println(e);
                    }
                }
            });
        } catch (dev.fencing.runtime.FencedOutException lost) {
            System.err.println(lost);
        }
    }

    void create(Request request) {
        Invoice invoice = new Invoice(customers.require(request.customer()));
        invoice.setStatus(request.status());
        request.amounts().forEach(invoice::add);

        // expect: UnknownEntryPoint
        office.file(invoice);

        office.pay(invoices.require(1));
        new Invoice.Builder().status(Status.SENT).build().add(1);
        request.amounts().forEach(amount -> {
            Invoice each = new Invoice();
            each.add(amount);
            office.file(each);
        });
    }

    List<Summary> report() {
        List<Invoice> all = invoices.findAll();
        Collections.sort(all);
        all.get(0).announce();
        all.get(0).customer.name = "a";
        all.get(0).customer.touch();
        Map<Status, List<Summary>> groups = new HashMap<>();
        for (Invoice invoice : all) {
            groups.computeIfAbsent(invoice.getStatus(), key -> new ArrayList<>()).add(new Summary());
            groups.get(invoice.getStatus()).get(0).setStatus(invoice.getStatus());
            invoice.lines().stream().collect(Collectors.toList()).clear();
        }
        new Terms().setDays(1);
        return groups.get(Status.PAID);
    }
}
