package domain;

import org.springframework.data.repository.CrudRepository;

public interface Stocks extends CrudRepository<Inventory, Long> {}
