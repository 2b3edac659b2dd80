package cases.querydsl;

import com.querydsl.core.types.EntityPath;
import com.querydsl.jpa.impl.JPAUpdateClause;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import jakarta.persistence.EntityManager;

/** A helper begins the statement, and its callers say of what. */
abstract class CrateBase {

    protected EntityManager em;

    protected JPAUpdateClause change(EntityPath<?> path) {
        // expect: none
        return new JPAUpdateClause(em, path);
    }
}

class CrateChanges extends CrateBase {

    private static final QCrate CRATE = QCrate.crate;

    long clear(String sku) {
        // expect: UnfencedWrite
        return change(CRATE).set(CRATE.quantity, 0).where(CRATE.sku.eq(sku)).execute();
    }

    @FencedWrite("inventory")
    long fenced(String sku, @FencingEpoch long epoch) {
        // expect: none
        return change(CRATE).set(CRATE.epoch, epoch).where(CRATE.sku.eq(sku), CRATE.epoch.lt(epoch)).execute();
    }

    long any(EntityPath<?> path) {
        // expect: UnverifiableWrite
        return change(path).execute();
    }

    long another(String name) {
        // expect: none
        return change(QCarrier.carrier).set(QCarrier.carrier.name, name).execute();
    }
}
