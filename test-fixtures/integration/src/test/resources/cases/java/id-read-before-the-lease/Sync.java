import dev.fencing.annotations.*;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.springframework.data.jpa.repository.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Entity
@FencedTable(value = "stock", fence = Fence.TRANSACTION)
class Stock { @Id Long id; long quantity; }

interface Stocks extends JpaRepository<Stock, Long> {
    @Modifying @Query("UPDATE Stock s SET s.quantity = :quantity WHERE s.id = :id")
    int set(long id, long quantity);
}

@Service
class Supplier {
    long count(long id) { return id; }
}

@Service
class Store {
    JdbcTemplate jdbc;

    void set(long id, long quantity) { jdbc.update("UPDATE stock SET quantity = ? WHERE id = ?", quantity, id); }

    void setAll(long quantity) { jdbc.update("UPDATE stock SET quantity = ?", quantity); }
}

@Service
class Tasks {
    JdbcTemplate jdbc;
    Supplier supplier;
    Stocks stocks;
    Store store;

    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void direct(long id) { jdbc.update("UPDATE stock SET quantity = ? WHERE id = ?", supplier.count(id), id); }

    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void inRepository(long id) {
        long quantity = supplier.count(id);
        stocks.set(id, quantity);
    }

    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void inHelper(long id) { store.set(id, supplier.count(id)); }

    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void ofValue(long id, long old) { store.set(id, supplier.count(old)); }

    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void addingValue(long id, long old) { store.set(id, supplier.count(id) + old); }

    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void asLimit(long old) {
        jdbc.update("UPDATE stock SET quantity = ? WHERE id < ?", supplier.count(old), old);
    }

    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void forAnotherRow(long old) {
        store.set(old, 0);
        store.set(1, supplier.count(old));
    }

    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void forAllRows(long old) {
        store.set(old, 0);
        store.setAll(supplier.count(old));
    }

    @FencedJob(value = "a", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
    public void storingId(long id) {
        store.set(id, supplier.count(id));
        store.set(0, id);
    }
}

@Service
class Sync {
    JdbcTemplate jdbc;
    Tasks tasks;

    @org.springframework.scheduling.annotation.Scheduled(fixedDelay = 1000)
    public void run() {
        long read = jdbc.queryForObject("SELECT MAX(id) FROM stock", Long.class);

        // expect: none
        tasks.direct(read);

        // expect: none
        tasks.inRepository(read);

        // expect: none
        tasks.inHelper(read);

        // expect: UnlockedRead
        tasks.ofValue(1, read);

        // expect: UnlockedRead
        tasks.addingValue(1, read);

        // expect: UnlockedRead
        tasks.storingId(read);

        // expect: UnlockedRead
        tasks.asLimit(read);

        // expect: UnlockedRead
        tasks.forAnotherRow(read);

        // expect: UnlockedRead
        tasks.forAllRows(read);
    }
}
