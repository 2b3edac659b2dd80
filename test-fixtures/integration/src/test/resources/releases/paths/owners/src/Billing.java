import jakarta.persistence.*;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

class Billing {
    Invoices invoices;
    JdbcTemplate jdbc;
    Rates rates;

    @Scheduled(cron = "0 0 2 * * *")
    void run() {
        Invoice invoice = invoices.findById(1L).orElseThrow();
        invoice.setCents(1);
        invoice.setPaid(true);
        invoices.save(invoice);
        raise();
        rates.reset();
    }

    void raise() {
        jdbc.update("UPDATE rate SET cents = cents + 1");
    }
}

@Entity
class Invoice {
    @Id Long id;
    int cents;
    boolean paid;

    void setCents(int cents) { this.cents = cents; }

    void setPaid(boolean paid) { this.paid = paid; }
}

interface Invoices extends JpaRepository<Invoice, Long> {}

interface Rates {
    int reset();
}
