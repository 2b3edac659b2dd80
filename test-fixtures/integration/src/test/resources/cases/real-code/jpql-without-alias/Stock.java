import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.*;
import org.hibernate.annotations.ColumnTransformer;

@Entity
class Inventory {
    @Id String sku;

    @Column(name = "writer_epoch", insertable = false)
    @ColumnTransformer(write = "GREATEST(writer_epoch, ?)")
    long writerEpoch;
}

/** In Jakarta Persistence 3.2, an entity without an alias is called "this". */
record Stock(EntityManager entities) {
    @FencedWrite("inventory")
    int compared(@FencingEpoch long epoch) {
        return entities.createQuery("update Inventory set writerEpoch = :epoch where this.writerEpoch <= :epoch")
                .setParameter("epoch", epoch)
                .executeUpdate();
    }

    @FencedWrite("inventory")
    int assigned(@FencingEpoch long epoch) {
        return entities.createQuery("UPDATE Inventory SET this.writerEpoch = :epoch WHERE writerEpoch <= :epoch")
                .setParameter("epoch", epoch)
                .executeUpdate();
    }

    @FencedWrite("inventory")
    int declared(@FencingEpoch long epoch) {
        return entities.createQuery("update Inventory this set this.writerEpoch = :epoch where this.writerEpoch <= :epoch")
                .setParameter("epoch", epoch)
                .executeUpdate();
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    int reversed(@FencingEpoch long epoch) {
        return entities.createQuery("update Inventory set writerEpoch = :epoch where this.writerEpoch >= :epoch")
                .setParameter("epoch", epoch)
                .executeUpdate();
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    int ofOtherRow(@FencingEpoch long epoch) {
        return entities.createQuery("update Inventory set writerEpoch = :epoch where exists (select 1 from Inventory this where this.writerEpoch <= :epoch)")
                .setParameter("epoch", epoch)
                .executeUpdate();
    }
}
