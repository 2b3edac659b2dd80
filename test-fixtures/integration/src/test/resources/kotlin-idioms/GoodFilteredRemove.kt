// Expected: no finding. Only notes are removed.
package post

import jakarta.persistence.EntityManager
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service class GoodFilteredRemove(private val entities: EntityManager, private val notes: Notes) {
    @Scheduled(fixedDelay = 60_000) @Transactional
    fun run() = notes.findAll().filter { it.text.isBlank() }.forEach(entities::remove)
}
