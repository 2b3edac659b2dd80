package cases.hql

import jakarta.persistence.EntityManager
import org.springframework.beans.factory.BeanFactory
import org.springframework.beans.factory.getBean
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.support.JpaRepositoryFactory
import org.springframework.data.repository.CrudRepository

class Beans(private val beans: BeanFactory, private val em: EntityManager, private val all: Map<String, CrudRepository<*, Long>>) {
    // expect: UnfencedWrite
    fun byBean(stock: Stock) = beans.getBean<StockRepository>().save(stock)

    // expect: none
    fun byBeanOther(supplier: Supplier) = beans.getBean<SupplierRepository>().save(supplier)

    // expect: UnfencedWrite
    fun byFactory(stock: Stock) = JpaRepositoryFactory(em).getRepository(StockRepository::class.java).save(stock)

    // expect: UnverifiableWrite
    fun byName(name: String) = all[name]?.deleteAll()

    // expect: UnverifiableWrite
    fun raw(rows: JpaRepository<*, *>) = rows.deleteAllInBatch()

    // expect: UnfencedWrite
    fun mapped(stocks: StockRepository, stock: Stock?) = stock?.let(stocks::save)

    // expect: UnverifiableWrite
    fun allOf(type: Class<*>) = em.createQuery(em.criteriaBuilder.createCriteriaDelete(type)).executeUpdate()

    // expect: UnfencedWrite
    fun direct() = em.createQuery(em.criteriaBuilder.createCriteriaDelete(Stock::class.java)).executeUpdate()

    fun directOther(): Int {
        // expect: none
        val delete = em.criteriaBuilder.createCriteriaDelete(Supplier::class.java)
        return em.createQuery(delete).executeUpdate()
    }
}
