package cases.generic;

import jakarta.persistence.EntityManager;

class SupplierDao extends GenericDao<Supplier, Long> {
    SupplierDao(EntityManager em) {
        super(em, Supplier.class);
    }

    void rename(Supplier supplier) {
        // expect: none
        save(supplier);
        super.save(supplier);
    }
}
