package demo;

import jakarta.persistence.EntityManager;
import java.util.List;

// This module knows no entity, so it cannot tell the table. Suppressing that does not hide the callers in later modules.
// expect: none
@SuppressWarnings("UnverifiableWrite")
public class Store<T> {
    EntityManager entities;

    public void keep(T row) { entities.merge(row); }

    public void keepAll(List<T> rows) { rows.forEach(row -> keep(row)); }
}
