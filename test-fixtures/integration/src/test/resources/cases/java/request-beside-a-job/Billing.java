import dev.fencing.annotations.*;
import jakarta.persistence.*;
import org.hibernate.annotations.DynamicUpdate;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.stereotype.Service;
import org.springframework.web.bind.annotation.*;

@Entity
@FencedTable(value = "card", fence = Fence.TRANSACTION, requestsMayWrite = true)
class Card {
    @Id Long id;
    long debt;
    String note;
}

interface Cards extends JpaRepository<Card, Long> {}

@Entity
@FencedTable(value = "loan", fence = Fence.TRANSACTION, requestsMayWrite = true)
class Loan {
    @Id Long id;
    long debt;
    String note;
}

interface Loans extends JpaRepository<Loan, Long> {}

@Entity
@DynamicUpdate
@FencedTable(value = "lease", fence = Fence.TRANSACTION, requestsMayWrite = true)
class Lease {
    @Id Long id;
    long debt;
    String note;
}

interface Leases extends JpaRepository<Lease, Long> {}

@Entity
@DynamicUpdate
@FencedTable(value = "rent", fence = Fence.TRANSACTION, requestsMayWrite = true)
class Rent {
    @Id Long id;
    long debt;
    String note;
}

interface Rents extends JpaRepository<Rent, Long> {}

@RestController
class Desk {
    Cards cards;
    Loans loans;
    Leases leases;
    Rents rents;

    @PostMapping public void pay(long id) { cards.findById(id).orElseThrow().debt = 0; }

    @PostMapping public void open() { loans.save(new Loan()); }

    @PostMapping public void annotate(long id) { leases.findById(id).orElseThrow().note = "seen"; }

    @PostMapping public void waive(long id) { rents.findById(id).orElseThrow().debt = 0; }
}

@Service
class Nightly {
    Cards cards;
    Loans loans;
    Leases leases;
    Rents rents;

    @FencedJob(value = "charge", transactions = FencedJob.Transactions.ONE)
    public void charge() {
        // expect: UnlockedRead
        cards.findById(1L).orElseThrow().debt += 5;

        // expect: none
        loans.findById(1L).orElseThrow().debt += 5;
        leases.findById(1L).orElseThrow().debt += 5;

        // expect: UnlockedRead
        rents.findById(1L).orElseThrow().debt += 5;
    }
}
