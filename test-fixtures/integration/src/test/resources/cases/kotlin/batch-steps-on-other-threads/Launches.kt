package com.example.depot

import dev.fencing.annotations.FencedJob
import org.springframework.batch.core.Job
import org.springframework.batch.core.JobParameters
import org.springframework.batch.core.launch.JobLauncher
import org.springframework.stereotype.Service

@Service
class Launches(private val launcher: JobLauncher, private val job: Job) {

    // expect: none
    @FencedJob(value = "import", transactions = FencedJob.Transactions.EACH)
    fun fenced() {
        launcher.run(job, JobParameters())
    }
}
