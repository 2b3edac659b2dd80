package cases.querydsl;

import com.example.missing.BaseRepository;
import org.springframework.data.jpa.repository.support.QuerydslRepositorySupport;

class CrateSupport extends QuerydslRepositorySupport {

    CrateSupport() {
        super(Crate.class);
    }

    long clear(String sku) {
        QCrate crate = QCrate.crate;

        // expect: UnfencedWrite
        return update(crate).set(crate.quantity, 0).where(crate.sku.eq(sku)).execute();
    }

    long clearCarriers() {
        // expect: none
        return delete(QCarrier.carrier).execute();
    }
}

class CrateRepository extends BaseRepository {

    long clear(String sku) {
        QCrate crate = QCrate.crate;

        // expect: UnfencedWrite
        return queryFactory.update(crate).set(crate.quantity, 0).where(crate.sku.eq(sku)).execute();
    }
}
