package example

import jakarta.persistence.CascadeType
import jakarta.persistence.Entity
import jakarta.persistence.EntityManager
import jakarta.persistence.Id
import jakarta.persistence.OneToMany
import jakarta.persistence.Table
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.repository.findByIdOrNull

@Entity
@Table(name = "parcel")
class Parcel(@Id var id: Long? = null)

@Entity
@Table(name = "van")
class Van(
    @Id var id: Long? = null,
    var driver: String? = null,
    @OneToMany(mappedBy = "van", cascade = [CascadeType.PERSIST]) val parcels: MutableList<Parcel> = mutableListOf(),
) {
    fun load(parcel: Parcel) {
        parcels += parcel
    }
}

@Entity
@Table(name = "truck")
class Truck(@Id var id: Long? = null) {
    @OneToMany(mappedBy = "truck", cascade = [CascadeType.ALL])
    val parcels: List<Parcel> = listOf(Parcel())
}

interface VanRepository : JpaRepository<Van, Long>

class Vans(private val vans: VanRepository, private val entities: EntityManager) {
    // expect: none
    fun empty(driver: String) = vans.save(Van(driver = driver))

    fun filled() {
        val van = Van().apply { parcels += Parcel() }

        // expect: IndirectWrite
        vans.save(van)
    }

    fun filledByItself() {
        val van = Van().also { it.load(Parcel()) }

        // expect: IndirectWrite
        vans.save(van)
    }

    fun filledByAHelper() {
        val van = vans.findByIdOrNull(1L) ?: Van()

        // expect: UnfencedWrite
        van.fill()

        // expect: IndirectWrite
        vans.save(van)
    }

    private fun Van.fill() {
        parcels += Parcel()
    }

    // expect: IndirectWrite
    fun filledByItsConstructor() = entities.persist(Truck())

    // expect: IndirectWrite
    fun unknown(van: Van) = vans.save(van)

    fun loadedAndFilled() {
        val van = vans.findByIdOrNull(1L) ?: error("no van")

        // expect: UnfencedWrite
        van.parcels += Parcel()

        // expect: none
        vans.save(van)
    }

    fun persistedAndMerged() {
        val truck = entities.find(Truck::class.java, 1L)

        // expect: none
        entities.persist(truck)

        // expect: IndirectWrite
        entities.merge(truck)
    }

    fun copied(van: Van) {
        val loads = mutableListOf(van.parcels.toMutableList())

        // expect: none
        loads[0].add(Parcel())
    }

    fun loadOf(id: Long) = vans.findByIdOrNull(id)!!.parcels

    fun throughAResult() {
        // expect: UnfencedWrite
        loadOf(1) += Parcel()
    }
}
