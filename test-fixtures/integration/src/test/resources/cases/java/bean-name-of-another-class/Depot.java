package com.example.depot;

import dev.fencing.annotations.*;
import org.springframework.context.annotation.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.quartz.MethodInvokingJobDetailFactoryBean;
import org.springframework.stereotype.Service;
import org.springframework.web.bind.annotation.*;

@Service("parcelStore")
class Parcels {
    JdbcTemplate jdbc;

    // The bean "parcels" is not of this class, so the invoker's method is only a namesake.
    // expect: UnknownEntryPoint
    public void close() { jdbc.update("UPDATE parcel SET state = 'closed'"); }

    // expect: UnfencedWrite
    public void purge() { jdbc.update("DELETE FROM parcel"); }
}

@Service("parcels")
class Closing {
    Parcels parcels;

    // expect: none
    @FencedJob(value = "closing", transactions = FencedJob.Transactions.EACH)
    public void close() { parcels.close(); }
}

@Configuration
class Timers {
    @Bean
    MethodInvokingJobDetailFactoryBean closingTimer() {
        MethodInvokingJobDetailFactoryBean detail = new MethodInvokingJobDetailFactoryBean();
        detail.setTargetBeanName("parcels");
        detail.setTargetMethod("close");
        return detail;
    }

    @Bean
    MethodInvokingJobDetailFactoryBean purgingTimer(Parcels parcels) {
        MethodInvokingJobDetailFactoryBean detail = new MethodInvokingJobDetailFactoryBean();
        detail.setTargetObject(parcels);
        detail.setTargetMethod("purge");
        return detail;
    }
}

@RestController
class Desk {
    Parcels parcels;

    @PostMapping
    public void all() {
        parcels.close();
        parcels.purge();
    }
}
