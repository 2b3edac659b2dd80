package cases.generic;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.repository.CrudRepository;

/** Repositories whose entity only the type of a parameter tells. */
class Parameters {

    <T> void any(CrudRepository<T, Long> rows, T row) {
        // expect: UnverifiableWrite
        rows.save(row);
    }

    <R extends JpaRepository<Stock, Long>> void bounded(R rows, Stock row) {
        // expect: UnfencedWrite
        rows.save(row);
    }

    void named(CrudRepository<Stock, Long> rows, Stock row) {
        // expect: UnfencedWrite
        rows.save(row);
    }

    void namedOther(CrudRepository<Supplier, Long> rows, Supplier row) {
        // expect: none
        rows.save(row);
    }

    void wild(CrudRepository<?, Long> rows) {
        // expect: UnverifiableWrite
        rows.deleteAll();
    }
}
