package org.springframework.data.mongodb.core.mapping;

public @interface Document {}
