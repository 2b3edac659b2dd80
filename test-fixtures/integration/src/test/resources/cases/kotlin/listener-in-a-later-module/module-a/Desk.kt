package demo

import dev.fencing.annotations.Fence
import dev.fencing.annotations.FencedTable
import dev.fencing.annotations.NonJobWriter
import jakarta.persistence.Entity
import jakarta.persistence.EntityManager
import jakarta.persistence.Id

@Entity
@FencedTable(fence = Fence.TRANSACTION)
class Parcel(@Id var id: Long = 0)

@NonJobWriter(tables = ["parcel"], reason = "web edits")
class Desk(private val entities: EntityManager) {

    fun discard(id: Long) = entities.remove(entities.find(Parcel::class.java, id))
}
