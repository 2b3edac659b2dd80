package store;

import org.springframework.data.repository.CrudRepository;

public abstract class Service<T> {
    protected CrudRepository<T, Long> rows;

    public CrudRepository<T, Long> rows() {
        return rows;
    }
}
