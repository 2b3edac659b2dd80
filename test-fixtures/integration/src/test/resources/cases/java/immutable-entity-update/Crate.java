import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.annotations.Immutable;

@Entity
@Immutable
@Table(name = "crate")
class Crate {
    @Id
    String sku;

    int quantity;

    // expect: MutableFencedEntity, UnfencedWrite
    static int plain(EntityManager entities) {
        return entities.createQuery("update Crate c set c.quantity = 0").executeUpdate();
    }

    // expect: MutableFencedEntity, UnfencedWrite
    static int afterComment(EntityManager entities) {
        return entities.createQuery("/* reset */ update Crate c set c.quantity = 0").executeUpdate();
    }
}
