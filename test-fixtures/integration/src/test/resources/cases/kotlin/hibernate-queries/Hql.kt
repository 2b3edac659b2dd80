package cases.hql

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import org.hibernate.ReplicationMode
import org.hibernate.Session
import org.hibernate.StatelessSession

class Hql(private val session: Session) {
    // expect: UnfencedWrite
    fun versioned() = session.createMutationQuery("update versioned Stock s set s.quantity = 0").executeUpdate()

    // expect: none
    fun versionedSupplier() = session.createMutationQuery("update versioned Supplier s set s.name = null").executeUpdate()

    // expect: UnfencedWrite
    fun whole() = session.createMutationQuery("delete from cases.hql.Stock s where s.quantity = 0").executeUpdate()

    // expect: none
    fun wholeSupplier() = session.createMutationQuery("delete from cases.hql.Supplier").executeUpdate()

    // expect: UnfencedWrite
    fun short() = session.createMutationQuery("delete Stock where quantity = 0").executeUpdate()

    // expect: UnfencedWrite
    fun inserted() = session.createMutationQuery("insert into Stock (id, quantity) select s.id, 0 from Supplier s").executeUpdate()

    // expect: UnfencedWrite
    fun byClass() = session.createMutationQuery("delete from ${Stock::class.simpleName}").executeUpdate()

    // expect: none
    fun supplierByClass() = session.createMutationQuery("delete from ${Supplier::class.simpleName} s where s.name is null").executeUpdate()

    // expect: none
    fun supplierByName() = session.createMutationQuery("delete from ${Supplier::class.qualifiedName}").executeUpdate()

    // expect: UnfencedWrite
    fun replicated(stock: Stock) = session.replicate(stock, ReplicationMode.OVERWRITE)

    // expect: none
    @FencedWrite("inventory")
    fun embedded(id: Long, @FencingEpoch epoch: Long) = session
        .createMutationQuery("update Stock s set s.quantity = 0, s.fence.epoch = :epoch where s.id = :id and s.fence.epoch < :epoch")
        .setParameter("epoch", epoch)
        .setParameter("id", id)
        .executeUpdate()

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    fun embeddedWithout(id: Long, @FencingEpoch epoch: Long) =
    with(session.createMutationQuery("update Stock s set s.quantity = 0, s.fence.epoch = :epoch where s.id = :id")) {
        setParameter("epoch", epoch)
        setParameter("id", id)
        executeUpdate()
    }

    // expect: UnfencedWrite
    fun each(stateless: StatelessSession, all: List<Stock>) = all.forEach { stateless.upsert(it) }
}
