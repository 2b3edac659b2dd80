package cases.quarkus;

import com.example.commons.AbstractHibernateDao;
import org.springframework.orm.hibernate5.support.HibernateDaoSupport;
import org.springframework.orm.hibernate5.HibernateTemplate;

class HibernateSupport extends HibernateDaoSupport {

    private HibernateTemplate template;

    void add(Stock stock) {
        // expect: UnfencedWrite
        getHibernateTemplate().save(stock);
    }

    void current(Stock stock) {
        // expect: UnfencedWrite
        currentSession().saveOrUpdate(stock);
    }

    void byTemplate(Stock stock) {
        // expect: UnfencedWrite
        template.execute(session -> session.merge(stock));
    }

    void other(Carrier carrier) {
        // expect: none
        getHibernateTemplate().delete(carrier);
        currentSession().persist(carrier);
    }

    static class Daos extends AbstractHibernateDao<Stock> {
        void add(Stock stock) {
            // expect: UnfencedWrite
            getSession().merge(stock);
        }

        void remove(Stock stock) {
            // expect: UnfencedWrite
            entityManager.remove(stock);
        }
    }
}
