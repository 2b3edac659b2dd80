package store;

public interface Stocks extends Base<Stock> {}
