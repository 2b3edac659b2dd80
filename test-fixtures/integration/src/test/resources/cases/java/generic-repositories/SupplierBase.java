package cases.generic;

import org.springframework.data.repository.CrudRepository;

/** Bound to suppliers alone. */
abstract class SupplierBase<T> {

    private final CrudRepository<T, Long> rows;

    SupplierBase(CrudRepository<T, Long> rows) {
        this.rows = rows;
    }

    void remove(long id) {
        // expect: none
        rows.deleteById(id);
    }

    static class Suppliers extends SupplierBase<Supplier> {
        Suppliers(SupplierRepository suppliers) {
            super(suppliers);
        }
    }
}
