package cases.springdata;

import org.springframework.data.jpa.repository.JpaRepository;

class InventoryStore extends CommonStore<InventoryItem, InventoryRepository> {

    private final JpaRepository<InventoryItem, String> items;
    private final JpaRepository<Supplier, Long> suppliers;

    InventoryStore(
            InventoryRepository repository,
            JpaRepository<InventoryItem, String> items,
            JpaRepository<Supplier, Long> suppliers) {
        super(repository);
        this.items = items;
        this.suppliers = suppliers;
    }

    void clear() {
        // expect: UnfencedWrite
        repository.deleteAll();

        // expect: UnfencedWrite
        items.deleteAllInBatch();

        // expect: none
        suppliers.deleteAllInBatch();
    }

    <T> void keep(JpaRepository<T, Long> some, T row) {
        // expect: UnverifiableWrite
        some.save(row);
    }
}

class SupplierStore extends CommonStore<Supplier, SupplierStore.Suppliers> {

    interface Suppliers extends JpaRepository<Supplier, String> {}

    SupplierStore(Suppliers repository) {
        super(repository);
    }

    void clear() {
        // expect: none
        repository.deleteAll();
    }
}
