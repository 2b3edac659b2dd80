package app

import store.Base
import store.Note
import store.Notes
import store.Service
import store.Shelves
import store.Stock
import store.Stocks

class Imported : Service<Stock>() {
    fun write(stocks: Stocks, base: Base<Stock>, shelves: Shelves, stock: Stock) {
        // expect: UnfencedWrite
        stocks.save(stock)

        // expect: UnfencedWrite
        stocks.saveAll(listOf(stock))

        // expect: UnfencedWrite
        stocks.deleteById(1L)

        // expect: UnfencedWrite
        listOf(stock).forEach(stocks::save)

        // expect: UnfencedWrite
        base.save(stock)

        // expect: UnfencedWrite
        shelves.deleteAll()

        // expect: UnfencedWrite
        rows.save(stock)

        // expect: UnfencedWrite
        rows().deleteAll()
    }

    fun unprotected(stocks: Stocks, notes: Notes, base: Base<Note>, note: Note) {
        stocks.findAll()
        notes.save(note)
        base.deleteAll()
    }
}
