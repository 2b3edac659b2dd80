package com.example.depot;

import dev.fencing.annotations.FencedJob;
import org.springframework.batch.core.Job;
import org.springframework.batch.core.JobParameters;
import org.springframework.batch.core.launch.JobLauncher;

class Launches {
    JobLauncher launcher;
    Job job;

    // expect: none
    @FencedJob(value = "import", transactions = FencedJob.Transactions.EACH)
    public void fenced() throws Exception {
        launcher.run(job, new JobParameters());
    }
}
