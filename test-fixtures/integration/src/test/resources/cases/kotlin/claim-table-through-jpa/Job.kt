package example

import jakarta.persistence.Entity
import jakarta.persistence.Id
import jakarta.persistence.Table

@Entity
@Table(name = "jobs")
class Job(@Id var id: Long? = null, var status: String? = null, var leaseEpoch: Long = 0)
