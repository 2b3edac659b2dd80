package app;

import java.util.List;
import store.Base;
import store.Note;
import store.Notes;
import store.Service;
import store.Shelves;
import store.Stock;
import store.Stocks;

class Imported extends Service<Stock> {

    void write(Stocks stocks, Base<Stock> base, Shelves shelves, Stock stock) {
        // expect: UnfencedWrite
        stocks.save(stock);

        // expect: UnfencedWrite
        stocks.saveAll(List.of(stock));

        // expect: UnfencedWrite
        stocks.deleteById(1L);

        // expect: UnfencedWrite
        List.of(stock).forEach(stocks::save);

        // expect: UnfencedWrite
        base.save(stock);

        // expect: UnfencedWrite
        shelves.deleteAll();

        // expect: UnfencedWrite
        rows.save(stock);

        // expect: UnfencedWrite
        rows().deleteAll();
    }

    void unprotected(Stocks stocks, Notes notes, Base<Note> base, Note note) {
        stocks.findAll();
        notes.save(note);
        base.deleteAll();
    }
}
