package demo

import jakarta.persistence.EntityManager

// This module knows no entity, so it cannot tell the table. Suppressing that does not hide the callers in later modules.
// expect: none
@Suppress("UnverifiableWrite")
class Store<T : Any>(private val entities: EntityManager) {
    fun keep(row: T) {
        entities.merge(row)
    }

    fun keepAll(rows: List<T>) = rows.forEach { keep(it) }
}
