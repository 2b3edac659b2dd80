package org.springframework.kafka.annotation;

/** Stands in for the library's annotation. */
public @interface KafkaHandler {}
