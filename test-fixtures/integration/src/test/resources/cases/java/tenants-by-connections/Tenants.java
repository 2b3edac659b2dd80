import dev.fencing.annotations.*;
import jakarta.persistence.*;
import org.hibernate.annotations.TenantId;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.springframework.transaction.annotation.Transactional;

@MappedSuperclass
class Owned {
    @TenantId String tenant;
}

@Entity @FencedTable(value = "invoice", fence = Fence.TRANSACTION)
class Invoice extends Owned {
    @Id Long id;
}

class Tenants implements CurrentTenantIdentifierResolver<String> {
    static final ThreadLocal<String> CURRENT = new ThreadLocal<>();
    public String resolveCurrentTenantIdentifier() { return CURRENT.get(); }
    public boolean validateExistingCurrentSessions() { return true; }
}

class Invoices {
    EntityManager entities;
    @Transactional
    public void add() { entities.persist(new Invoice()); }
}

class Billing {
    Invoices invoices;
    @FencedJob(value = "billing", transactions = FencedJob.Transactions.EACH)
    public void run() {
        // expect: UnverifiableDatabase
        Tenants.CURRENT.set("north");

        invoices.add();
    }
}

abstract class Pools implements org.hibernate.engine.jdbc.connections.spi.MultiTenantConnectionProvider<String> {}
