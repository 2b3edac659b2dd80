package com.errandco.app;

import org.aspectj.lang.JoinPoint;
import org.aspectj.lang.annotation.AfterReturning;
import org.aspectj.lang.annotation.Aspect;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

@Aspect
@Component
public class Bookkeeping {
    @Autowired ErrandService service;

    @AfterReturning("@annotation(org.springframework.scheduling.annotation.Scheduled)")
    public void done(JoinPoint point) {
        service.close(point.getSignature().getName().hashCode());
    }
}
