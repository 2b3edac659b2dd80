package cases.querydsl;

import static cases.querydsl.QCrate.crate;

import com.querydsl.core.BooleanBuilder;
import com.querydsl.core.types.EntityPath;
import com.querydsl.core.types.Path;
import com.querydsl.core.types.Predicate;
import com.querydsl.core.types.dsl.BooleanExpression;
import com.querydsl.core.types.dsl.Expressions;
import com.querydsl.core.types.dsl.PathBuilder;
import com.querydsl.jpa.JPAExpressions;
import com.querydsl.jpa.impl.JPADeleteClause;
import com.querydsl.jpa.impl.JPAQueryFactory;
import com.querydsl.jpa.impl.JPAUpdateClause;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import jakarta.persistence.EntityManager;
import java.util.List;

/** QueryDSL's updates and deletes of an entity, whose generated class is made by the build. */
class CrateUpdates {

    private final EntityManager em;
    private final JPAQueryFactory queries;

    CrateUpdates(EntityManager em) {
        this.em = em;
        this.queries = new JPAQueryFactory(em);
    }

    @FencedWrite("inventory")
    long setQuantity(String sku, int quantity, FencingToken token) {
        // expect: none
        return queries.update(crate)
                .set(crate.quantity, quantity)
                .set(crate.epoch, token.epoch())
                .where(crate.sku.eq(sku), crate.epoch.lt(token.epoch()))
                .execute();
    }

    @FencedWrite("inventory")
    long noPredicate(String sku, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return queries.update(crate).set(crate.epoch, epoch).where(crate.sku.eq(sku)).execute();
    }

    @FencedWrite("inventory")
    long widened(String sku, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return queries.delete(crate).where(crate.sku.eq(sku).or(crate.epoch.lt(epoch))).execute();
    }

    @FencedWrite("inventory")
    long sameEpoch(@FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return queries.delete(crate).where(crate.epoch.loe(epoch)).execute();
    }

    @FencedWrite("inventory")
    long inSubquery(@FencingEpoch long epoch) {
        QCrate other = new QCrate("other");

        // expect: MissingEpochPredicate
        return queries.delete(crate)
                .where(crate.sku.in(JPAExpressions.select(other.sku).from(other).where(other.epoch.lt(epoch))))
                .execute();
    }

    @FencedWrite("inventory")
    long notStored(String sku, @FencingEpoch long epoch) {
        // expect: EpochNotAdvanced
        return queries.update(crate)
                .set(crate.quantity, 0)
                .where(crate.sku.eq(sku).and(crate.epoch.lt(epoch)))
                .execute();
    }

    @FencedWrite("inventory")
    long byClock() {
        // expect: EpochNotFromClaim
        return queries.delete(crate).where(crate.epoch.lt(System.nanoTime())).execute();
    }

    @FencedWrite("inventory")
    void dropped(String sku, @FencingEpoch long epoch) {
        // expect: FencedResultIgnored
        queries.delete(crate).where(crate.sku.eq(sku), crate.epoch.lt(epoch)).execute();
    }

    long outside(List<String> skus) {
        // expect: UnfencedWrite
        return queries.delete(QCrate.crate).where(QCrate.crate.sku.in(skus)).execute();
    }

    long byClause() {
        QCrate any = new QCrate("any");

        // expect: UnfencedWrite
        return new JPAUpdateClause(em, any).set(any.quantity, 0).execute();
    }

    @FencedWrite("inventory")
    long byClauseInSteps(String sku, Integer quantity, @FencingEpoch long epoch) {
        // expect: none
        JPAUpdateClause update = new JPAUpdateClause(em, crate).set(crate.epoch, epoch);
        if (quantity != null) {
            update.set(crate.quantity, quantity);
        }
        return update.where(crate.sku.eq(sku), crate.epoch.lt(epoch)).execute();
    }

    @FencedWrite("inventory")
    long gathered(String sku, Integer atLeast, @FencingEpoch long epoch) {
        BooleanBuilder where = new BooleanBuilder();
        where.and(crate.sku.eq(sku)).and(crate.epoch.lt(epoch));
        if (atLeast != null) {
            where.and(crate.quantity.goe(atLeast));
        }

        // expect: none
        return new JPADeleteClause(em, crate).where(where).execute();
    }

    @FencedWrite("inventory")
    long gatheredSometimes(String sku, boolean fence, @FencingEpoch long epoch) {
        BooleanBuilder where = new BooleanBuilder(crate.sku.eq(sku));
        if (fence) {
            where.and(crate.epoch.lt(epoch));
        }

        // expect: MissingEpochPredicate
        return queries.delete(crate).where(where.getValue()).execute();
    }

    @FencedWrite("inventory")
    long gatheredAndWidened(String sku, @FencingEpoch long epoch) {
        BooleanBuilder where = new BooleanBuilder(crate.epoch.lt(epoch));
        where.or(crate.sku.eq(sku));

        // expect: MissingEpochPredicate
        return queries.delete(crate).where(where).execute();
    }

    @FencedWrite("inventory")
    long gatheredBefore(BooleanBuilder where, @FencingEpoch long epoch) {
        where.and(crate.epoch.lt(epoch));

        // expect: none
        return queries.delete(crate).where(where).execute();
    }

    @FencedWrite("inventory")
    long gatheredElsewhere(String sku, @FencingEpoch long epoch) {
        BooleanBuilder where = new BooleanBuilder(crate.epoch.lt(epoch));
        add(where, sku);

        // expect: MissingEpochPredicate
        return queries.delete(crate).where(where).execute();
    }

    private static void add(BooleanBuilder where, String sku) {
        where.or(crate.sku.eq(sku));
    }

    @FencedWrite("inventory")
    long ofHelpers(String sku, @FencingEpoch long epoch) {
        // expect: none
        return queries.delete(crate).where(isOf(sku), CrateConditions.olderThan(epoch)).execute();
    }

    @FencedWrite("inventory")
    long ofWrongHelper(String sku, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return queries.delete(crate).where(isOf(sku), CrateConditions.notNewerThan(epoch)).execute();
    }

    private static BooleanExpression isOf(String sku) {
        return sku == null ? null : crate.sku.eq(sku);
    }

    @FencedWrite("inventory")
    long listed(String sku, @FencingEpoch long epoch) {
        Predicate[] all = {crate.sku.eq(sku), crate.epoch.lt(epoch)};

        // expect: none
        return queries.delete(crate).where(all).execute();
    }

    @FencedWrite("inventory")
    long namedInText(@FencingEpoch long epoch) {
        PathBuilder<Crate> path = new PathBuilder<>(Crate.class, "crate");

        // expect: none
        return queries.delete(path).where(path.getNumber("epoch", Long.class).lt(epoch)).execute();
    }

    @FencedWrite("inventory")
    long asTemplate(String sku, @FencingEpoch long epoch) {
        // expect: none
        return queries.delete(crate)
                .where(crate.sku.eq(sku), Expressions.booleanTemplate("{0} < {1}", crate.epoch, epoch))
                .execute();
    }

    @FencedWrite("inventory")
    long listedElsewhere(List<Path<?>> paths, List<?> values, @FencingEpoch long epoch) {
        // expect: UnverifiableWrite
        return queries.update(crate).set(paths, values).where(crate.epoch.lt(epoch)).execute();
    }

    @FencedWrite("inventory")
    long countedUp(@FencingEpoch long epoch) {
        // expect: EpochNotFromClaim
        return queries.update(crate).set(crate.epoch, crate.epoch.add(1)).where(crate.epoch.lt(epoch)).execute();
    }

    long anyEntity(EntityPath<?> path, Predicate where) {
        // expect: UnverifiableWrite
        return queries.delete(path).where(where).execute();
    }

    long another(long id, String name) {
        // expect: none
        return queries.update(QCarrier.carrier).set(QCarrier.carrier.name, name).where(QCarrier.carrier.id.eq(id)).execute();
    }

    List<Crate> read(String sku) {
        // expect: none
        return queries.selectFrom(crate).where(crate.sku.eq(sku)).fetch();
    }
}
