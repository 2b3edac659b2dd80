package store;

import org.springframework.data.jpa.repository.JpaRepository;

public interface Base<T> extends JpaRepository<T, Long> {}
