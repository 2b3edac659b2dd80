package javax.transaction;

public @interface Transactional {}
