package cases.sources;

import com.example.missing.Cache;
import com.example.missing.PersistenceContext;
import com.example.missing.Stores;
import com.example.missing.model.InternalStock;
import com.example.missing.model.InternalSupplier;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What hands rows to the provider is inherited from a class that is not here, or wrapped by one. */
class InheritedManager extends Stores {

    private PersistenceContext context;
    private Cache cache;

    void inherited(StockRow stock, SupplierRow supplier) {
        // expect: UnfencedWrite
        em.persist(stock);

        // expect: UnfencedWrite
        getEntityManager().remove(stock);

        // expect: UnfencedWrite
        this.entityManager.merge(stock);

        // expect: UnfencedWrite
        getHibernateTemplate().delete(stock);

        // expect: none
        em.persist(supplier);
        getHibernateTemplate().delete(supplier);
    }

    void sessions(StockRow stock) {
        // expect: UnfencedWrite
        session.remove(stock);

        // expect: UnfencedWrite
        sessionFactory.inTransaction(each -> each.remove(stock));

        // expect: UnfencedWrite
        context.with(em -> em.remove(stock));

        // expect: none
        cache.sessions(session -> session.remove(Cache.key()));
        cache.getSession().remove(Cache.key());
    }

    void receiversOfUnknownType(StockRow stock, List<StockRow> all, SupplierRow supplier) {
        // expect: UnverifiableWrite
        context.with(each -> each.remove(stock));

        // expect: UnverifiableWrite
        var opened = context.open();
        opened.delete(stock);

        // expect: UnverifiableWrite
        context.open().saveAll(all);

        // expect: none
        context.with(each -> each.remove(supplier));
        cache.getRecent().remove(stock);
        List.of(all).forEach(each -> each.remove(stock));
    }

    void collectionsOfUnknownType(StockRow stock, List<StockRow> all, StockRows rows) {
        // expect: none
        var rest = all.stream().filter(each -> each != null).collect(Collectors.toList());
        rest.remove(stock);
        var found = rows.findAll();
        found.removeAll(all);
        var cached = cache.recent();
        cached.remove(stock);
        var groups = all.stream().collect(Collectors.groupingBy(StockRow::hashCode));
        groups.forEach((key, group) -> group.remove(stock));
        groups.entrySet().stream().map(Map.Entry::getValue).forEach(group -> group.remove(stock));
        for (var group : groups.values()) {
            group.remove(stock);
        }
    }

    void wrapped(StockRow stock, SupplierRow supplier) {
        // expect: UnfencedWrite
        context.merge(stock);

        // expect: UnfencedWrite
        PersistenceContext.current().persist(stock);

        // expect: none
        context.merge(supplier);
    }

    void wrappedByType(InternalStock stock, InternalSupplier supplier) {
        // expect: UnverifiableWrite
        context.merge(stock);

        // expect: none
        context.merge(supplier);
    }

    void noRows(StockRow stock, List<StockRow> all) {
        // expect: none
        cache.remove(stock);
        all.remove(stock);
        cache.update(stock);
    }
}
