package io.awspring.cloud.sqs.annotation;

/** Stands in for the library's annotation. */
public @interface SqsListener {
    String value();
}
