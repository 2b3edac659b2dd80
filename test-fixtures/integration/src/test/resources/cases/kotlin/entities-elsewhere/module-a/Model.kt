package cases.model

import jakarta.persistence.Column
import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.MappedSuperclass
import jakarta.persistence.Table
import org.hibernate.annotations.Immutable

@Entity
class Shop(@Id val id: Long = 0, var name: String = "")

@MappedSuperclass
abstract class Tracked {
    @Column(name = "writer_epoch")
    protected var epoch: Long = 0
}

@Entity
@Immutable
@Table(name = "inventory")
class Ware(@Id val sku: String, val quantity: Int = 0) : Tracked()
