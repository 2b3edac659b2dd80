package cases.sources;

class SupplierRows extends CommonRows<Supplier, SupplierMapper> {

    SupplierRows(SupplierMapper mapper) {
        super(mapper);
    }

    int forget(long id) {
        // expect: none
        return mapper.deleteById(id);
    }
}
