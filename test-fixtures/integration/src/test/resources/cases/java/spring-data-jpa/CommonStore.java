package cases.springdata;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;

/** What all stores have in common. Which rows it writes, only those who extend it say. */
abstract class CommonStore<ROW, R extends JpaRepository<ROW, String>> {

    protected final R repository;

    CommonStore(R repository) {
        this.repository = repository;
    }

    ROW keep(ROW row) {
        // expect: UnverifiableWrite
        return repository.save(row);
    }

    List<ROW> all() {
        // expect: none
        return repository.findAll();
    }
}
