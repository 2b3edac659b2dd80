package com.example.depot;

import dev.fencing.annotations.*;
import org.springframework.batch.core.step.tasklet.MethodInvokingTaskletAdapter;
import org.springframework.context.annotation.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.listener.adapter.MessageListenerAdapter;
import org.springframework.scheduling.annotation.*;
import org.springframework.scheduling.support.MethodInvokingRunnable;
import org.springframework.stereotype.*;
import org.springframework.util.MethodInvoker;
import org.springframework.web.bind.annotation.*;

@Service
class Parcels {
    JdbcTemplate jdbc;

    public void close() { jdbc.update("UPDATE parcel SET state = 'closed'"); }
}

@Service
class Sweeper {
    static final String HOURLY = "hourly";
    Parcels parcels;

    // expect: UnfencedWrite
    public void hourly() { parcels.close(); }

    // expect: UnfencedWrite
    public void daily() { parcels.close(); }

    // expect: none
    @FencedJob(value = "leased", transactions = FencedJob.Transactions.EACH)
    public void leased() { leased(1); }

    // expect: none
    public void leased(int days) { parcels.close(); }

    // expect: UnfencedWrite
    public void alsoOfAJob() { parcels.close(); }

    // expect: none
    public void unnamed() { parcels.close(); }

    // expect: UnknownEntryPoint
    public void step() { parcels.close(); }
}

@Service
class Inbox {
    Parcels parcels;

    // expect: UnfencedWrite
    public void handleMessage(String text) { parcels.close(); }

    // expect: none
    public void hourly() { parcels.close(); }

    // expect: none
    public void daily() { parcels.close(); }

    public void count() {}
}

@Service
class Configured {
    Parcels parcels;

    // expect: UnknownEntryPoint
    public void any() { parcels.close(); }
}

@Configuration
class Invokers {
    @Bean
    Runnable hourlyTask(Sweeper sweeper) {
        MethodInvokingRunnable task = new MethodInvokingRunnable();
        task.setTargetObject(sweeper);
        task.setTargetMethod(Sweeper.HOURLY);
        return task;
    }

    @Bean Runnable dailyTask(Sweeper sweeper) { return task(sweeper, "daily"); }

    @Bean Runnable leasedTask(Sweeper sweeper) { return task(sweeper, "leased"); }

    @Bean Runnable sharedTask(Sweeper sweeper) { return task(sweeper, "alsoOfAJob"); }

    @Bean Runnable countingTask(Inbox inbox) { return task(inbox, "count"); }

    private static Runnable task(Object bean, String method) {
        MethodInvokingRunnable task = new MethodInvokingRunnable();
        task.setTargetObject(bean);
        task.setTargetMethod(method);
        return task;
    }

    @Bean MessageListenerAdapter listener(Inbox inbox) { return new MessageListenerAdapter(inbox); }

    @Bean
    MethodInvokingTaskletAdapter tasklet(Sweeper sweeper) {
        MethodInvokingTaskletAdapter tasklet = new MethodInvokingTaskletAdapter();
        tasklet.setTargetObject(sweeper);
        tasklet.setTargetMethod("step");
        return tasklet;
    }

    @Bean
    MethodInvoker fromASetting(Configured configured) {
        MethodInvoker invoker = new MethodInvoker();
        invoker.setTargetObject(configured);
        invoker.setTargetMethod(System.getProperty("method"));
        return invoker;
    }
}

@Service
class Nightly {
    Sweeper sweeper;

    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.EACH)
    public void run() { sweeper.alsoOfAJob(); }
}

@RestController
class Desk {
    Sweeper sweeper;
    Inbox inbox;
    Configured configured;

    @PostMapping
    public String all() {
        sweeper.hourly();
        sweeper.daily();
        sweeper.unnamed();
        sweeper.step();
        inbox.handleMessage("unnamed");
        inbox.hourly();
        inbox.daily();
        configured.any();
        return "unnamed";
    }
}
