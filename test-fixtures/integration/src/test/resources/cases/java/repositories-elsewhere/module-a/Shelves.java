package store;

import org.springframework.data.repository.CrudRepository;

public interface Shelves extends CrudRepository<Shelf, Long> {}
