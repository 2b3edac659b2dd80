package cases.generic;

class StockAdmin extends BaseService<Stock, StockRepository> {

    StockAdmin(StockRepository repository) {
        super(repository);
    }
}
