import dev.fencing.annotations.*;
import jakarta.persistence.*;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.web.bind.annotation.*;

@Entity
class Product { @Id Long id; int stock; }

interface Products extends JpaRepository<Product, Long> {}

@Entity
@FencedTable(value = "hold", fence = Fence.TRANSACTION, requestsMayWrite = true)
class Hold { @Id @GeneratedValue Long id; int state; }

interface Holds extends JpaRepository<Hold, Long> {}

@Entity
@FencedTable(value = "ticket", fence = Fence.TRANSACTION, requestsMayWrite = true)
class Ticket { @Id @GeneratedValue Long id; int state; }

interface Tickets extends JpaRepository<Ticket, Long> {}

@Entity
@FencedTable(value = "posting", fence = Fence.TRANSACTION, requestsMayWrite = true)
class Posting { @Id @GeneratedValue Long id; int state; }

interface Postings extends JpaRepository<Posting, Long> {}

@Entity
@FencedTable(value = "offer", fence = Fence.TRANSACTION, requestsMayWrite = true)
class Offer { @Id @GeneratedValue Long id; int state; }

interface Offers extends JpaRepository<Offer, Long> {}

@Entity
@FencedTable(value = "quote", fence = Fence.TRANSACTION, requestsMayWrite = true)
class Quote { @Id @GeneratedValue Long id; int state; }

interface Quotes extends JpaRepository<Quote, Long> {}

@Entity
@FencedTable(value = "refund", fence = Fence.TRANSACTION, requestsMayWrite = true)
class Refund { @Id @GeneratedValue Long id; int state; }

interface Refunds extends JpaRepository<Refund, Long> {}

@Entity
@FencedTable(value = "permit", fence = Fence.TRANSACTION, requestsMayWrite = true)
class Permit { @Id @GeneratedValue Long id; int state; }

interface Permits extends JpaRepository<Permit, Long> {}

@RestController
class Desk {
    JdbcTemplate jdbc;
    Products products;
    Holds holds;
    Tickets tickets;
    Postings postings;
    Offers offers;
    Quotes quotes;
    Refunds refunds;
    Permits permits;

    @PostMapping public void hold(long id) { products.findById(id).orElseThrow().stock = 0; holds.save(new Hold()); }

    @PostMapping public void ticket(long id) { products.deleteById(id); tickets.save(new Ticket()); }

    @PostMapping public void posting(long id) { jdbc.update("INSERT INTO posting (state) VALUES (0)"); jdbc.update("UPDATE product SET stock = 0"); }

    @PostMapping public void offer(long id) { offers.save(new Offer()); offers.findById(id).orElseThrow().state = 0; }

    @PostMapping public void quote(long id) { quotes.save(new Quote()); quotes.deleteById(id); }

    @PostMapping public void refund(long id) { jdbc.update("INSERT INTO refund (id, state) VALUES (?, 0) ON CONFLICT (id) DO UPDATE SET state = 0", id); }

    @PostMapping public void permit(long id) { products.deleteById(id); permits.save(permits.findById(id).orElseThrow()); }
}

@Service
class Expiry {
    Holds holds;
    Tickets tickets;
    Postings postings;
    Offers offers;
    Quotes quotes;
    Refunds refunds;
    Permits permits;

    // expect: none
    @FencedJob(value = "hold", transactions = FencedJob.Transactions.ONE) public void hold() { holds.findById(1L).orElseThrow().state = 1; }

    // expect: none
    @FencedJob(value = "ticket", transactions = FencedJob.Transactions.ONE) public void ticket() { tickets.findById(1L).orElseThrow().state = 1; }

    // expect: none
    @FencedJob(value = "posting", transactions = FencedJob.Transactions.ONE) public void posting() { postings.findById(1L).orElseThrow().state = 1; }

    // expect: UnlockedRead
    @FencedJob(value = "offer", transactions = FencedJob.Transactions.ONE) public void offer() { offers.findById(1L).orElseThrow().state = 1; }

    // expect: UnlockedRead
    @FencedJob(value = "quote", transactions = FencedJob.Transactions.ONE) public void quote() { quotes.findById(1L).orElseThrow().state = 1; }

    // expect: UnlockedRead
    @FencedJob(value = "refund", transactions = FencedJob.Transactions.ONE) public void refund() { refunds.findById(1L).orElseThrow().state = 1; }

    // expect: UnlockedRead
    @FencedJob(value = "permit", transactions = FencedJob.Transactions.ONE) public void permit() { permits.findById(1L).orElseThrow().state = 1; }
}
