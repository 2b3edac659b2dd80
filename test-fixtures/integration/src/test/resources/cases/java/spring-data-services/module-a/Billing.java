package shop;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.util.*;
import org.springframework.data.domain.*;
import org.springframework.data.jpa.repository.*;

enum Status { DRAFT, SENT, PAID }

class Terms {
    int days;
    Map<String, String> notes = new HashMap<>();

    void setDays(int days) { this.days = days; }
}

@MappedSuperclass
abstract class Base<K> {
    @Id K id;
    @Version long version;
    java.time.Instant touched;

    K getId() { return id; }
    @PreUpdate void touch() { touched = java.time.Instant.now(); }
}

class Auditor {
    @PrePersist void created(Invoice invoice) { invoice.setStatus(Status.DRAFT); }
}

@Entity
@FencedTable(fence = Fence.TRANSACTION)
class Invoice extends Base<Long> implements Comparable<Invoice> {
    private Status status;
    private long total;
    Date due;
    byte[] scan;
    @Convert Terms terms;
    @ManyToOne Customer customer;
    @OneToMany(mappedBy = "invoice", cascade = CascadeType.ALL, orphanRemoval = true)
    private final List<Line> lines = new ArrayList<>();
    @Transient private final List<Object> events = new ArrayList<>();

    Invoice() {}
    Invoice(Customer customer) { this(); this.customer = Objects.requireNonNull(customer); setStatus(Status.DRAFT); }

    Status getStatus() { return status; }
    void setStatus(Status status) { this.status = status; }
    List<Line> lines() { return Collections.unmodifiableList(lines); }
    Optional<Line> line(int index) { return lines.stream().skip(index).findFirst(); }
    void add(long amount) { lines.add(new Line(this, amount)); total = sum(); }
    long sum() { long sum = 0; for (Line line : lines) { sum += line.amount; } return sum; }
    void discount() { for (Line line : lines) { line.amount /= 2; } }
    void announce() { events.add(this); }
    void remind() {}
    @Override public int compareTo(Invoice other) { return Long.compare(total, other.total); }

    static class Builder {
        private final Invoice invoice = new Invoice();

        Builder status(Status status) { invoice.setStatus(status); return this; }
        Invoice build() { return invoice; }
    }
}

@Entity
class Overdue extends Invoice {
    int reminders;

    @Override void remind() { reminders++; }
}

@Entity
@FencedTable(fence = Fence.TRANSACTION)
class Line extends Base<Long> {
    @ManyToOne Invoice invoice;
    long amount;

    Line(Invoice invoice, long amount) { this.invoice = invoice; this.amount = amount; }
}

@Entity
class Customer extends Base<Long> {
    String name;
    @OneToMany(mappedBy = "customer", cascade = CascadeType.ALL) Set<Invoice> invoices = new HashSet<>();
}

interface Finder<T> extends JpaRepository<T, Long> {
    List<T> findByIdIn(Collection<Long> ids);

    default T require(long id) { return findById(id).orElseThrow(); }
}

interface Invoices extends Finder<Invoice> {
    Page<Invoice> findByStatus(Status status, Pageable page);
}

interface Customers extends Finder<Customer> {}

@NonJobWriter(tables = {"invoice", "line"}, reason = "the back office")
class Office {
    Invoices invoices;

    void file(Invoice invoice) { invoices.save(invoice); }
    void pay(Invoice invoice) { invoice.setStatus(Status.PAID); }
    Invoice show(long id) { return invoices.require(id); }
}
