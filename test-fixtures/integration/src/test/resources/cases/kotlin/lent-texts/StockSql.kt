package cases.lenttexts

/** The statements of a store, given by methods. */
object StockSql {

    fun zero() = "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?"

    fun drop(condition: String) = "${drop()} AND ($condition)"

    fun drop() = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?"

    /** Whoever runs it, it is wrong. */
    // expect: MissingEpochPredicate
    fun empty() = "DELETE FROM inventory WHERE quantity = 0"

    /** A method runs it that may not. */
    // expect: UnfencedWrite
    fun reset() = "UPDATE inventory SET quantity = 1, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?"

    /** Nobody here uses it. */
    // expect: UnfencedWrite
    fun unused() = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?"

    fun interface Wrapper {
        fun wrap(sql: String): String
    }

    /** It does more with the text than to give it. */
    // expect: UnfencedWrite
    fun applied(wrapper: Wrapper) = wrapper.wrap("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?")

    interface Source {
        fun sql(): String
    }

    fun interface Runner {
        fun run(source: Source): Int
    }

    /** What it gives is the outcome; the text goes to somebody else. */
    fun run(runner: Runner) = runner.run(object : Source {
        // expect: UnfencedWrite
        override fun sql() = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?"
    })
}
