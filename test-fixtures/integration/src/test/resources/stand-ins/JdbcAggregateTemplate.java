package org.springframework.data.jdbc.core;

public class JdbcAggregateTemplate {
    public <T> T update(T aggregate) {
        return aggregate;
    }
}
