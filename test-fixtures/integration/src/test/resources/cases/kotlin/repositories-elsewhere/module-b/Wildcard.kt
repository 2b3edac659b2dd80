package app

import store.*

class Wildcard : Service<Stock>() {
    fun write(stocks: Stocks, base: Base<Stock>, shelves: Shelves, stock: Stock) {
        // expect: UnfencedWrite
        stocks.save(stock)

        // expect: UnfencedWrite
        stocks.saveAll(listOf(stock))

        // expect: UnfencedWrite
        stocks.deleteById(1L)

        // expect: UnfencedWrite
        sequenceOf(stock).map(stocks::save).toList()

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
