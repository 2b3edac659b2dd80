package example

import org.springframework.data.repository.findByIdOrNull
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service
class Worker(private val jobs: Jobs) {

    // Dirty checking updates by id alone; the entity has no version.
    // expect: UnfencedAcknowledgement
    @Transactional
    fun finish(id: Long) {
        val job = jobs.findByIdOrNull(id) ?: throw NoSuchElementException()
        job.status = "done"
    }

    // expect: UnfencedAcknowledgement
    fun discard(id: Long) = jobs.deleteById(id)
}
