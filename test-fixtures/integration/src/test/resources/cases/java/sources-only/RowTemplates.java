package cases.sources;

import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.data.r2dbc.core.R2dbcEntityTemplate;
import org.springframework.data.relational.core.mapping.Table;
import org.springframework.data.relational.core.query.Criteria;
import org.springframework.data.relational.core.query.Query;
import org.springframework.data.relational.core.query.Update;
import org.springframework.data.annotation.Id;
import reactor.core.publisher.Mono;

class RowTemplates {

    @Table("inventory")
    record Row(@Id Long id, int quantity) {}

    record Supplier(@Id Long id) {}

    private final JdbcAggregateTemplate jdbc;
    private final R2dbcEntityTemplate r2dbc;

    RowTemplates(JdbcAggregateTemplate jdbc, R2dbcEntityTemplate r2dbc) {
        this.jdbc = jdbc;
        this.r2dbc = r2dbc;
    }

    void save(Row row) {
        // expect: UnfencedWrite
        jdbc.save(row);
    }

    void deleteAll() {
        // expect: UnfencedWrite
        jdbc.deleteAll(Row.class);
    }

    void deleteById(long id) {
        // expect: UnfencedWrite
        jdbc.deleteById(id, Row.class);
    }

    Mono<Long> update() {
        // expect: UnfencedWrite
        return r2dbc.update(Query.query(Criteria.where("id").is(1)), Update.update("quantity", 0), Row.class);
    }

    Mono<Long> fluent() {
        // expect: UnfencedWrite
        return r2dbc.update(Row.class).matching(Query.empty()).apply(Update.update("quantity", 0));
    }

    Mono<Row> insert(Row row) {
        // expect: UnfencedWrite
        return r2dbc.insert(Row.class).using(row);
    }

    Mono<Long> suppliers(Supplier supplier) {
        // expect: none
        jdbc.save(supplier);
        return r2dbc.delete(Supplier.class).all();
    }
}
