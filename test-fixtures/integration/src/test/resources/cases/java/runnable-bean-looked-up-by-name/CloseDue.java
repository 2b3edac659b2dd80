package com.tenancyco.app;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

@Component("closeDue")
public class CloseDue implements Runnable {
    @Autowired TenancyService service;

    // expect: UnfencedWrite
    @Override
    public void run() {
        service.due().forEach(service::close);
    }
}
