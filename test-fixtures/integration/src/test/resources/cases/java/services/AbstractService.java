package cases.services;

import org.springframework.data.jpa.repository.JpaRepository;

abstract class AbstractService<T> {

    protected abstract JpaRepository<T, Long> repository();

    public T create(T entity) {
        // expect: UnverifiableWrite
        return repository().save(entity);
    }

    public T read(long id) {
        // expect: none
        return repository().findById(id).orElseThrow();
    }
}
