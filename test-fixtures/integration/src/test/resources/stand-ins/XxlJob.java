package com.xxl.job.core.handler.annotation;

public @interface XxlJob {
    String value();
}
