package com.example.depot;

import dev.fencing.annotations.*;
import java.lang.annotation.*;
import lombok.Locked;
import org.springframework.context.annotation.Description;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.*;
import org.springframework.stereotype.*;
import org.springframework.web.bind.annotation.*;

@Service
class Parcels {
    JdbcTemplate jdbc;

    public void close() { jdbc.update("UPDATE parcel SET state = 'closed'"); }
}

@Retention(RetentionPolicy.RUNTIME) @interface AuditTask {}

@Retention(RetentionPolicy.SOURCE) @interface OpenTask {}

@Retention(RetentionPolicy.RUNTIME) @Scheduled(cron = "@daily") @interface Daily {}

@RestController
class Desk {
    Parcels parcels;
    Sweeper sweeper;

    // expect: none
    @PostMapping @AuditTask public void withALikelyTrigger() { parcels.close(); }

    // expect: none
    @PostMapping @Description("closes") public void withAnUnknownAnnotation() { parcels.close(); }

    // expect: UnfencedWrite
    @PostMapping @Daily public void withAComposedTrigger() { parcels.close(); }

    // expect: UnfencedWrite
    @PostMapping @EventListener public void withAListener(String event) { parcels.close(); }

    @PostMapping
    public void all() {
        sweeper.locked();
        sweeper.onlyInTheSource();
        sweeper.unknown();
        sweeper.unknownWithParameter(1);
        sweeper.likely();
    }
}

@Service
class Sweeper {
    Parcels parcels;

    // expect: none
    @Locked public void locked() { parcels.close(); }

    // expect: none
    @OpenTask public void onlyInTheSource() { parcels.close(); }

    // expect: UnknownEntryPoint
    @Description("sweeps") public void unknown() { parcels.close(); }

    // expect: none
    @Description("sweeps") public void unknownWithParameter(int days) { parcels.close(); }

    // expect: UnfencedWrite
    @AuditTask public void likely() { parcels.close(); }
}

@Service
class Nightly {
    Sweeper sweeper;

    // expect: UnfencedWrite
    @Scheduled(cron = "@daily") public void belowTheWarning() { sweeper.unknown(); }

    // expect: UnfencedWrite
    @Scheduled(cron = "@daily") public void belowLombok() { sweeper.locked(); }
}
