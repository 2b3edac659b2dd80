package org.springframework.data.relational.core.mapping;

public @interface Table {
    String value();
}
