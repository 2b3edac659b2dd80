package cases.generic;

import java.util.List;
import org.springframework.data.repository.CrudRepository;

/** Which rows it writes is for those to say that extend it. */
abstract class BaseService<T, R extends CrudRepository<T, Long>> {

    protected final R repository;

    BaseService(R repository) {
        this.repository = repository;
    }

    T save(T entity) {
        // expect: UnverifiableWrite
        return repository.save(entity);
    }

    void removeAll(List<T> entities) {
        // expect: UnverifiableWrite
        repository.deleteAll(entities);
    }

    long count() {
        return repository.count();
    }
}
