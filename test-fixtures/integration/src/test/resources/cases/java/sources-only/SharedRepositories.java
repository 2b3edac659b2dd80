package cases.quarkus;

import com.example.commons.BaseRepository;

class SharedRepositories {

    /** The base is another team's; what it extends is not at hand. */
    interface Stocks extends BaseRepository<Stock, Long> {}

    interface Carriers extends BaseRepository<Carrier, Long> {}

    void add(Stocks stocks, Carriers carriers, Stock stock, Carrier carrier) {
        // expect: UnfencedWrite
        stocks.save(stock);

        // expect: none
        carriers.save(carrier);
    }
}
