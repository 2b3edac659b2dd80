package cases.quarkus;

import io.micronaut.data.annotation.Id;
import io.micronaut.data.annotation.MappedEntity;
import io.micronaut.data.annotation.Query;
import io.micronaut.data.jdbc.annotation.JdbcRepository;
import io.micronaut.data.model.query.builder.sql.Dialect;
import io.micronaut.data.repository.CrudRepository;

class MicronautRows {

    @MappedEntity("inventory")
    record Row(@Id Long id, int quantity, long writerEpoch) {}

    @JdbcRepository(dialect = Dialect.POSTGRES)
    interface Rows extends CrudRepository<Row, Long> {

        // expect: UnfencedWrite
        void updateByQuantity(@Id Long id, int quantity);

        // expect: UnfencedWrite
        @Query("UPDATE inventory SET quantity = 0")
        void clear();

        int countByQuantity(int quantity);
    }

    void add(Rows rows, Row row) {
        // expect: UnfencedWrite
        rows.save(row);
    }
}
