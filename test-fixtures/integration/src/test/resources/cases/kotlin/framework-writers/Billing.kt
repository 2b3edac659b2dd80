package billing

import jakarta.data.repository.Delete
import jakarta.data.repository.Repository
import jakarta.persistence.Entity
import jakarta.persistence.EntityManagerFactory
import jakarta.persistence.Id
import jakarta.persistence.Table
import org.hibernate.annotations.Immutable
import org.mybatis.dynamic.sql.SqlBuilder.isEqualTo
import org.mybatis.dynamic.sql.SqlBuilder.update
import org.mybatis.dynamic.sql.SqlColumn
import org.mybatis.dynamic.sql.SqlTable
import org.mybatis.dynamic.sql.render.RenderingStrategies
import org.mybatis.dynamic.sql.util.mybatis3.CommonUpdateMapper
import org.springframework.batch.item.ItemWriter
import org.springframework.batch.item.database.builder.JpaItemWriterBuilder

@Entity
@Immutable
@Table(name = "invoice")
class Invoice(@Id val id: Long? = null, val status: String? = null)

class Cleanup {
    // expect: UnfencedWrite
    @Repository
    interface Ledger {
        @Delete fun discard(invoice: Invoice)
    }

    fun run(ledger: Ledger, invoice: Invoice) = ledger.discard(invoice)
}

class ImportStep {
    // expect: UnfencedWrite
    fun writer(factory: EntityManagerFactory): ItemWriter<Invoice> = JpaItemWriterBuilder<Invoice>().run {
        entityManagerFactory(factory)
        usePersist(true)
        build()
    }
}

object InvoiceTable : SqlTable("invoice") {
    val id: SqlColumn<Long> = column("id")
    val status: SqlColumn<String> = column("status")
}

class Payments {
    // expect: UnfencedWrite
    fun pay(mapper: CommonUpdateMapper, id: Long) = mapper.update(
        update(InvoiceTable).set(InvoiceTable.status).equalTo("PAID").where(InvoiceTable.id, isEqualTo(id))
            .build().render(RenderingStrategies.MYBATIS3),
    )
}
