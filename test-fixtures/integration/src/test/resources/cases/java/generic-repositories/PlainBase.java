package cases.generic;

import org.springframework.data.repository.CrudRepository;

abstract class PlainBase<T> {

    private final CrudRepository<T, Long> rows;

    PlainBase(CrudRepository<T, Long> rows) {
        this.rows = rows;
    }

    void remove(long id) {
        // expect: UnverifiableWrite
        rows.deleteById(id);
    }
}
