package cases.hql;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import org.hibernate.ReplicationMode;
import org.hibernate.Session;
import org.hibernate.StatelessSession;

class Hql {

    private final Session session;

    Hql(Session session) {
        this.session = session;
    }

    int versioned() {
        // expect: UnfencedWrite
        return session.createMutationQuery("update versioned Stock s set s.quantity = 0").executeUpdate();
    }

    int versionedSupplier() {
        // expect: none
        return session.createMutationQuery("update versioned Supplier s set s.name = null").executeUpdate();
    }

    int whole() {
        // expect: UnfencedWrite
        return session.createMutationQuery("delete from cases.hql.Stock s where s.quantity = 0").executeUpdate();
    }

    int wholeSupplier() {
        // expect: none
        return session.createMutationQuery("delete from cases.hql.Supplier").executeUpdate();
    }

    int short_() {
        // expect: UnfencedWrite
        return session.createMutationQuery("delete Stock where quantity = 0").executeUpdate();
    }

    int inserted() {
        // expect: UnfencedWrite
        return session.createMutationQuery("insert into Stock (id, quantity) select s.id, 0 from Supplier s").executeUpdate();
    }

    int byClass() {
        // expect: UnfencedWrite
        return session.createMutationQuery("delete from " + Stock.class.getSimpleName()).executeUpdate();
    }

    int supplierByClass() {
        // expect: none
        return session.createMutationQuery("delete from " + Supplier.class.getSimpleName() + " s where s.name is null").executeUpdate();
    }

    int supplierByName() {
        // expect: none
        return session.createMutationQuery("delete from " + Supplier.class.getName()).executeUpdate();
    }

    void replicated(Stock stock) {
        // expect: UnfencedWrite
        session.replicate(stock, ReplicationMode.OVERWRITE);
    }

    @FencedWrite("inventory")
    int embedded(long id, @FencingEpoch long epoch) {
        // expect: none
        return session.createMutationQuery("update Stock s set s.quantity = 0, s.fence.epoch = :epoch where s.id = :id and s.fence.epoch < :epoch")
                .setParameter("epoch", epoch)
                .setParameter("id", id)
                .executeUpdate();
    }

    @FencedWrite("inventory")
    int embeddedWithout(long id, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return session.createMutationQuery("update Stock s set s.quantity = 0, s.fence.epoch = :epoch where s.id = :id")
                .setParameter("epoch", epoch)
                .setParameter("id", id)
                .executeUpdate();
    }

    void each(StatelessSession stateless, List<Stock> all) {
        // expect: UnfencedWrite
        for (Stock stock : all) {
            stateless.upsert(stock);
        }
    }
}
