package store

import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.Table
import org.hibernate.annotations.Immutable
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.repository.CrudRepository

interface Base<T : Any> : JpaRepository<T, Long>

@Entity
@Immutable
@Table(name = "notes")
class Note(@Id val id: Long? = null)

interface Notes : Base<Note>

@Entity
@Immutable
@Table(name = "inventory")
class Stock(@Id val id: Long? = null)

interface Stocks : Base<Stock>

data class Shelf(val id: Long?)

interface Shelves : CrudRepository<Shelf, Long>

abstract class Service<T : Any> {
    protected lateinit var rows: CrudRepository<T, Long>

    fun rows() = rows
}
