package cases.hql;

import jakarta.persistence.EntityManager;
import jakarta.persistence.criteria.CriteriaDelete;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactory;
import org.springframework.data.repository.CrudRepository;

class Beans {

    private final BeanFactory beans;
    private final EntityManager em;
    private final Map<String, CrudRepository<?, Long>> all;

    Beans(BeanFactory beans, EntityManager em, Map<String, CrudRepository<?, Long>> all) {
        this.beans = beans;
        this.em = em;
        this.all = all;
    }

    void byBean(Stock stock) {
        // expect: UnfencedWrite
        beans.getBean(StockRepository.class).save(stock);
    }

    void byBeanOther(Supplier supplier) {
        // expect: none
        beans.getBean(SupplierRepository.class).save(supplier);
    }

    void byFactory(Stock stock) {
        // expect: UnfencedWrite
        new JpaRepositoryFactory(em).getRepository(StockRepository.class).save(stock);
    }

    void byName(String name) {
        // expect: UnverifiableWrite
        all.get(name).deleteAll();
    }

    @SuppressWarnings("rawtypes")
    void raw(JpaRepository rows) {
        // expect: UnverifiableWrite
        rows.deleteAllInBatch();
    }

    void mapped(StockRepository stocks, Stock stock) {
        // expect: UnfencedWrite
        Optional.of(stock).map(stocks::save);
    }

    int allOf(Class<?> type) {
        // expect: UnverifiableWrite
        return em.createQuery(em.getCriteriaBuilder().createCriteriaDelete(type)).executeUpdate();
    }

    int direct() {
        // expect: UnfencedWrite
        return em.createQuery(em.getCriteriaBuilder().createCriteriaDelete(Stock.class)).executeUpdate();
    }

    int directOther() {
        // expect: none
        CriteriaDelete<Supplier> delete = em.getCriteriaBuilder().createCriteriaDelete(Supplier.class);
        return em.createQuery(delete).executeUpdate();
    }
}
