package cases.generic;

class PlainStock extends PlainBase<Stock> {

    PlainStock(StockRepository stock) {
        super(stock);
    }
}
