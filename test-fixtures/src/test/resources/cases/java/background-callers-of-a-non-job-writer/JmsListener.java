package org.springframework.jms.annotation;

/** Stands in for the library's annotation. */
public @interface JmsListener {
    String destination();
}
