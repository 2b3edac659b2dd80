package com.voucherco.app.worker;

import com.voucherco.app.core.VoucherService;
import dev.fencing.annotations.FencedJob;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Sweep {
    @Autowired VoucherService service;

    @Scheduled(fixedDelay = 60_000)
    @FencedJob(value = "voucher-job", transactions = FencedJob.Transactions.EACH)
    public void run() {
        for (long id : service.due()) service.close(id);
    }
}
