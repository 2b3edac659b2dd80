package org.springframework.web.bind.annotation;

/** Stands in for the library's annotation. */
public @interface PostMapping {
    String value();
}
