package com.journalco.app.messaging;

import org.springframework.batch.core.Job;
import org.springframework.batch.core.JobParametersBuilder;
import org.springframework.batch.core.launch.JobLauncher;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.stereotype.Component;

@Component
public class Inbox {
    @Autowired JobLauncher launcher;
    @Autowired Job closing;

    @JmsListener(destination = "close")
    public void on(String day) throws Exception {
        launcher.run(closing, new JobParametersBuilder().addString("day", day).toJobParameters());
    }
}
