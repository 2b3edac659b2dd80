package cases.app;

import cases.model.Shop;
import cases.model.Ware;
import jakarta.persistence.EntityManager;
import jakarta.persistence.criteria.CriteriaDelete;
import java.util.List;

/** The entities are those of another module. */
class Wares {

    private final EntityManager em;
    private final WareRepository wares;
    private final ShopRepository shops;

    Wares(EntityManager em, WareRepository wares, ShopRepository shops) {
        this.em = em;
        this.wares = wares;
        this.shops = shops;
    }

    void byManager(Ware ware, Shop shop) {
        // expect: UnfencedWrite
        em.remove(ware);

        // expect: none
        em.persist(shop);
    }

    void byRepository(Ware ware, Shop shop) {
        // expect: UnfencedWrite
        wares.save(ware);

        // expect: none
        shops.save(shop);
    }

    int byText() {
        // expect: UnfencedWrite
        return em.createQuery("DELETE FROM Ware w WHERE w.quantity = 0").executeUpdate();
    }

    int byCriteria() {
        // expect: UnfencedWrite
        CriteriaDelete<Ware> delete = em.getCriteriaBuilder().createCriteriaDelete(Ware.class);
        return em.createQuery(delete).executeUpdate();
    }

    List<Ware> read() {
        // expect: none
        return em.createQuery("SELECT w FROM Ware w", Ware.class).getResultList();
    }
}
