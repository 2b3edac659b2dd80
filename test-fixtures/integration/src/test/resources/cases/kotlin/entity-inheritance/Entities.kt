package cases.inheritance

import dev.fencing.annotations.FencedTable
import jakarta.persistence.Column
import jakarta.persistence.DiscriminatorColumn
import jakarta.persistence.DiscriminatorValue
import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.Inheritance
import jakarta.persistence.InheritanceType
import jakarta.persistence.MappedSuperclass
import jakarta.persistence.SecondaryTable
import jakarta.persistence.Table
import org.hibernate.annotations.Immutable

@MappedSuperclass
open class Base {
    @Id
    var id: Long? = null
}

/** One table for all. */
@Entity
@Inheritance(strategy = InheritanceType.SINGLE_TABLE)
@DiscriminatorColumn(name = "kind")
open class Asset : Base()

/** Rows of asset. The fenced table stock is another one. */
// expect: none
@Entity
@DiscriminatorValue("STOCK")
class Stock(private var quantity: Int = 0) : Asset()

@Entity
@Table(name = "item")
@Inheritance(strategy = InheritanceType.JOINED)
open class Item(@Id private var id: Long? = null, private var name: String? = null)

@Entity
@Immutable
@Table(name = "inventory")
@FencedTable
class Ware(private var quantity: Int = 0, @Column(name = "writer_epoch") private var writerEpoch: Long = 0) : Item()

// expect: MutableFencedEntity
@Entity
@Table(name = "meter_reading")
@Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
open class Reading(@Id var id: Long? = null, var value: Long = 0)

/** In a table of its own. */
// expect: none
@Entity
@Table(name = "manual_reading")
class ManualReading(var by: String? = null) : Reading()

/** Its own table is the fenced one. */
// expect: MutableFencedEntity
@Entity
@SecondaryTable(name = "trip_detail")
class Trip(@Id var id: Long? = null)

// expect: MutableFencedEntity
@Entity
@SecondaryTable(name = "wagon_detail")
class Wagon(
    @Id var id: Long? = null,
    var number: String? = null,
    @Column(table = "wagon_detail") var note: String? = null,
)
