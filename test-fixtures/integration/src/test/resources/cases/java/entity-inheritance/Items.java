package cases.inheritance;

import jakarta.persistence.EntityManager;

class Items {

    private final EntityManager em;

    Items(EntityManager em) {
        this.em = em;
    }

    void remove(Item item) {
        // expect: UnverifiableWrite
        em.remove(item);
    }

    int prune() {
        // expect: UnfencedWrite
        return em.createQuery("delete from Item i where i.name is null").executeUpdate();
    }

    int rename() {
        // expect: none
        return em.createQuery("update Item i set i.name = 'x' where i.name is null").executeUpdate();
    }

    Item find(long id) {
        return em.find(Item.class, id);
    }
}
